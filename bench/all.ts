/** Runs the single-cluster benchmarks in sequence and prints one table of results and budgets. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { machineLine } from './harness/machine.ts';
import { type BenchmarkReport, formatBudgets } from './harness/report.ts';
import { inScope } from './harness/scope.ts';

const BENCHMARKS = ['first-rows', 'scroll', 'proxy', 'resilience'];
/** Stops a hung benchmark, so that the other results are still printed. */
const TIMEOUT_MS = 10 * 60_000;

/** Returns null if the benchmark failed. It prints its own error. */
async function run(name: string, json: string): Promise<BenchmarkReport | null> {
  const program = join(import.meta.dirname, `${name}.ts`);
  const child = spawn(process.execPath, [program, '--json', json], {
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: TIMEOUT_MS,
  });
  const stopChild = () => child.kill('SIGTERM');
  process.once('exit', stopChild);
  const [code] = await once(child, 'exit');
  process.off('exit', stopChild);
  return code === 0 ? JSON.parse(await readFile(json, 'utf8')) : null;
}

const reports: BenchmarkReport[] = [];
const startedMs = performance.now();

function printSummary(): void {
  const [first] = reports;
  const missing = BENCHMARKS.filter((name) => reports.every(({ benchmark }) => benchmark !== name));
  if (missing.length > 0) {
    process.exitCode ||= 1;
    process.stderr.write(`Not measured: ${missing.join(', ')}.\n`);
  }
  if (first === undefined) return;
  const minutes = (performance.now() - startedMs) / 60_000;
  const when = new Date(first.atMs).toISOString().slice(0, 10);
  process.stdout.write(
    `${when}, ${minutes.toFixed(0)} minutes. ${machineLine(first.machine)}.\n\n` +
      `${formatBudgets(reports.flatMap(({ budgets }) => budgets))}\n`,
  );
}

// Prints partial results if the run is interrupted.
process.once('exit', printSummary);
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));

await inScope(async (scope) => {
  const dir = await scope.directory();
  for (const name of BENCHMARKS) {
    const report = await run(name, join(dir, `${name}.json`));
    if (report !== null) reports.push(report);
  }
});
