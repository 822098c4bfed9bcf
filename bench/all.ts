/** Runs the benchmarks of one cluster, one after the other, and prints what is to be reached, and what is, as one table for docs/performance.md. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { machineLine } from './harness/machine.ts';
import { type Report, formatGoals } from './harness/report.ts';
import { inScope } from './harness/scope.ts';

const BENCHMARKS = ['first-rows', 'scroll', 'proxy'];
/** One that hangs must not keep back what the others found. */
const LONGEST_MS = 5 * 60_000;

/** What it said; null: it failed, and said why. */
async function run(name: string, json: string): Promise<Report | null> {
  const program = join(import.meta.dirname, `${name}.ts`);
  const child = spawn(process.execPath, [program, '--json', json], {
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: LONGEST_MS,
  });
  const ending = () => child.kill('SIGTERM');
  process.once('exit', ending);
  const [code] = await once(child, 'exit');
  process.off('exit', ending);
  return code === 0 ? JSON.parse(await readFile(json, 'utf8')) : null;
}

const reports: Report[] = [];
const startedMs = performance.now();

function tell(): void {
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
      `${formatGoals(reports.flatMap(({ goals }) => goals))}\n`,
  );
}

// Also when it is ended before: what was measured until then is worth something.
process.once('exit', tell);
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));

await inScope(async (scope) => {
  const dir = await scope.directory();
  for (const name of BENCHMARKS) {
    const report = await run(name, join(dir, `${name}.json`));
    if (report !== null) reports.push(report);
  }
});
