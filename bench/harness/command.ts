import { writeFile } from 'node:fs/promises';
import { type ParseArgsOptionsConfig, parseArgs } from 'node:util';
import { describeMachine } from './machine.ts';
import { type BenchmarkResults, type BenchmarkReport, formatReport } from './report.ts';
import { type Scope, inScope } from './scope.ts';

export type Benchmark = {
  name: string;
  summary: string;
  /** The benchmark's one numeric option, such as `rounds`. */
  option: readonly [name: string, usual: number];
  measure(number: number, scope: Scope, progress: (text: string) => void): Promise<BenchmarkResults>;
};

const OPTIONS = {
  json: { type: 'string' },
  help: { type: 'boolean' },
} as const satisfies ParseArgsOptionsConfig;

/**
 * Parses the command line and runs the benchmark. Prints progress to stderr and a Markdown report to stdout.
 */
export async function runBenchmark({ name, summary, option, measure }: Benchmark): Promise<void> {
  const [optionName, defaultValue] = option;
  const { values } = parseArgs({ options: { [optionName]: { type: 'string' }, ...OPTIONS } });
  if (values.help) {
    process.stdout.write(
      `node bench/${name}.ts [--${optionName} ${defaultValue}] [--json FILE]\n\n${summary}\n`,
    );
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
  const findings = await inScope((scope) => measure(number, scope, progress));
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
