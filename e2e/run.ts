/** `npm test` and `npm run test:full`. Started by bin/npm-scripts.mjs. */
import { type Need, preparePackages, skipEnvironment } from './packages.ts';
import { changedTests } from './run/changed.ts';
import { DAILY, FULL, type Phase, PHASES, type Selection } from './run/phases.ts';
import { formatElapsed, heading, ROOT, run, untilInterrupted } from './run/program.ts';
import { add, formatTotals, summarizeRun, NONE } from './run/totals.ts';
import type { Totals } from './run/reports.ts';

/** Only a hung phase reaches this timeout. The system tests can take over an hour. */
const PHASE_TIMEOUT_MS = 4 * 60 * 60_000;
const ONE_FAILED: Totals = { ...NONE, failed: 1 };

type Part = { phase: Phase; selection: Selection };

const parts = await readCommand(process.argv.slice(2));
if (typeof parts === 'string') {
  process.stderr.write(`${parts}\n`);
  process.exitCode = 2;
} else {
  const totals = await runParts(parts);
  process.stdout.write(`\n${formatTotals(totals)}\n`);
  process.exitCode = totals.failed > 0 ? 1 : 0;
}

/** Returns the selected phases, or an error message. */
async function readCommand([first, ...rest]: readonly string[]): Promise<Part[] | string> {
  const everything = { slow: true, filters: [] };
  if (first === undefined) {
    const daily = { slow: false, filters: [] };
    return DAILY.map((phase) => ({ phase, selection: daily }));
  }
  if (first === '--full' && rest.length === 0) {
    return FULL.map((phase) => ({ phase, selection: everything }));
  }
  if (first === '--full' && rest[0] === '--changed' && rest.length <= 2) {
    const files = await changedTests(rest[1]);
    if (typeof files === 'string') return files;
    return FULL.flatMap((phase) => {
      const filters = files.filter((file) => phase.suffix.test(file));
      return filters.length === 0 ? [] : [{ phase, selection: { slow: true, filters } }];
    });
  }
  const phase = PHASES.find(({ name }) => name === first);
  if (phase !== undefined) return [{ phase, selection: { slow: true, filters: rest } }];
  return first === '--full'
    ? `npm run test:full takes --changed [COMMIT], not ${rest.join(' ')}.`
    : `Unknown phase ${first}: use ${PHASES.map(({ name }) => name).join(', ')}.`;
}

async function runParts(chosen: readonly Part[]): Promise<Totals> {
  const interrupted = untilInterrupted();
  const needs = new Set<Need>(chosen.flatMap(({ phase }) => phase.needs));
  const { missing, failures } = await preparePackages([...needs], (line) =>
    process.stdout.write(`${line}\n`),
  );
  for (const failure of failures) process.stdout.write(`FAILED: ${failure}\n`);
  for (const reason of missing.values()) process.stdout.write(`Some tests are skipped: ${reason}.\n`);

  const totals: Totals[] = failures.map(() => ONE_FAILED);
  if (chosen.some(({ phase }) => phase.web)) totals.push(await buildWeb(interrupted));
  // Run sequentially: each phase uses two cores, and waiting pages and clusters would continue to poll.
  for (const part of chosen) totals.push(await runPart(part, missing, interrupted));
  return add(totals);
}

async function runPart(
  { phase, selection }: Part,
  missing: ReadonlyMap<Need, string>,
  interrupted: AbortSignal,
): Promise<Totals> {
  // An interrupted run must not count as a success.
  if (interrupted.aborted) return ONE_FAILED;
  process.stdout.write(heading(phase.title));
  const startedMs = performance.now();
  if (phase.requires !== undefined && missing.has(phase.requires)) {
    process.stdout.write(`--- ${phase.title}: skipped, ${missing.get(phase.requires)}\n`);
    return { ...NONE, skipped: 1 };
  }
  const signal = AbortSignal.any([interrupted, AbortSignal.timeout(PHASE_TIMEOUT_MS)]);
  const ending = await phase.run(selection, { env: skipEnvironment(missing), signal });
  const { totals, failed } = summarizeRun(ending, missing.size > 0);
  for (const what of failed) process.stdout.write(`FAILED: ${phase.title}: ${what}\n`);
  process.stdout.write(`--- ${phase.title}: ${formatTotals(totals)} (${formatElapsed(startedMs)})\n`);
  return totals;
}

/** A failed build counts as one failure. The browser tests still run. */
async function buildWeb(signal: AbortSignal): Promise<Totals> {
  const exitCode = await run(process.execPath, [`${ROOT}/bin/npm-scripts.mjs`, 'build'], { signal });
  return exitCode === 0 ? NONE : ONE_FAILED;
}
