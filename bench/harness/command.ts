import { writeFile } from 'node:fs/promises';
import { type ParseArgsOptionsConfig, parseArgs } from 'node:util';
import { describeMachine } from './machine.ts';
import { type BenchmarkResults, type BenchmarkReport, formatReport } from './report.ts';
import { type Scope, inScope } from './scope.ts';

/** The values of the selectors that were given. */
export type Selected = Readonly<Partial<Record<string, string>>>;

export type Benchmark = {
  name: string;
  summary: string;
  /** The benchmark's one numeric option, such as `rounds`. */
  option: readonly [name: string, usual: number];
  /** Options that select what is measured, each with its placeholder for the help. */
  selectors?: Readonly<Record<string, string>>;
  measure(
    number: number,
    scope: Scope,
    progress: (text: string) => void,
    selected: Selected,
  ): Promise<BenchmarkResults>;
};

const OPTIONS = {
  json: { type: 'string' },
  help: { type: 'boolean' },
} as const satisfies ParseArgsOptionsConfig;

/**
 * Parses the command line and runs the benchmark. Prints progress to stderr and a Markdown report to stdout.
 */
export async function runBenchmark({
  name,
  summary,
  option,
  selectors = {},
  measure,
}: Benchmark): Promise<void> {
  const [optionName, defaultValue] = option;
  const names = [optionName, ...Object.keys(selectors)];
  const own = Object.fromEntries(names.map((each) => [each, { type: 'string' } as const]));
  const { values } = parseArgs({ options: { ...own, ...OPTIONS } });
  if (values.help) {
    const usage = Object.entries({ [optionName]: defaultValue, ...selectors, json: 'FILE' }).map(
      ([key, value]) => `[--${key} ${value}]`,
    );
    process.stdout.write(`node bench/${name}.ts ${usage.join(' ')}\n\n${summary}\n`);
    return;
  }
  const given: Readonly<Record<string, string | boolean | undefined>> = values;
  // Child processes are killed in exit handlers, which do not run if a signal terminates this process.
  process.setMaxListeners(0);
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));
  const number = wholeNumber(optionName, String(given[optionName] ?? defaultValue));
  const progress = (text: string): void => void process.stderr.write(`${name}: ${text}\n`);
  const machine = await describeMachine();
  const atMs = Date.now();
  const selected = Object.fromEntries(Object.keys(selectors).map((key) => [key, given[key]?.toString()]));
  const findings = await inScope((scope) => measure(number, scope, progress, selected));
  const report: BenchmarkReport = { benchmark: name, machine, atMs, tookMs: Date.now() - atMs, ...findings };
  if (values.json !== undefined) await writeFile(values.json, `${JSON.stringify(report, null, 2)}\n`);
  process.stdout.write(formatReport(report));
  if (report.budgets.some(({ met }) => !met)) process.exitCode = 1;
}

function wholeNumber(option: string, text: string): number {
  if (!/^[1-9]\d{0,3}$/.test(text))
    throw new RangeError(`--${option} ${text}: expected an integer from 1 to 9999`);
  return Number(text);
}
