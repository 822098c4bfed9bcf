/** `npm run simulate`. Exits with 1 after a violation, and with 2 if the command line is invalid. */

import { existsSync } from 'node:fs';
import type { InvariantResult } from './checker.ts';
import { scenarioOf } from './generate.ts';
import { type SimulateOptions, USAGE, parseOptions } from './options.ts';
import {
  failureLines,
  harmLines,
  harmfulKindsOf,
  kindsOf,
  messageLine,
  scenarioLines,
  summaryLines,
  timelineLines,
  violationLines,
  violationsOf,
} from './output.ts';
import { type RunFindings, failureCountLine, findRegressions, harmfulLines } from './regressions.ts';
import type { RunResult } from './run.ts';
import { RUN_COMPLETES, Runner } from './runner.ts';
import { loadKnownFailures, loadScenario, saveScenario } from './scenario-file.ts';
import type { Scenario } from './scenario.ts';
import { shrink } from './shrink.ts';

type Run = { scenario: Scenario; result: RunResult };
type RunSummary = RunFindings & {
  invariants: InvariantResult[];
  messageCounts: number[];
  durationMs: number;
};

const INTERRUPTED = 130;

const print = (lines: string[]): void => void process.stdout.write(`${lines.join('\n')}\n`);

async function shrinkRun(run: Run, kind: string, runner: Runner): Promise<Run> {
  let smallest = run;
  await shrink(run.scenario.steps, async (steps) => {
    const scenario = { ...run.scenario, steps };
    const result = await runner.run(scenario);
    const fails = violationsOf(result, kind).length > 0;
    if (fails) smallest = { scenario, result };
    return fails;
  });
  return smallest;
}

/** Without a runner, failures are not shrunk. */
async function report(run: Run, options: SimulateOptions, runner?: Runner): Promise<RunSummary> {
  const { brief, save } = options;
  if (options.timeline)
    print([`seed ${run.scenario.seed}`, ...scenarioLines(run.scenario), ...timelineLines(run.result), '']);
  const invariants = run.result.invariants.filter(({ invariant }) =>
    [options.invariant ?? invariant, RUN_COMPLETES].includes(invariant),
  );
  for (const kind of kindsOf(invariants)) {
    const { scenario, result } = brief || runner === undefined ? run : await shrinkRun(run, kind, runner);
    print(brief ? violationLines(scenario.seed, result, kind) : failureLines(scenario, result, kind));
    if (save !== undefined) print([`Saved ${saveScenario(save, scenario, result, kind)}`]);
  }
  const messageCounts = run.result.messages.map(({ length }) => length);
  return {
    seed: run.scenario.seed,
    gateway: run.scenario.setup.gateway,
    kinds: kindsOf(invariants),
    harmful: harmfulKindsOf(invariants),
    invariants,
    messageCounts,
    durationMs: run.result.endedAtMs - run.result.startedAtMs,
  };
}

async function runAll(options: SimulateOptions): Promise<RunSummary[]> {
  const { seeds, replay, profile, jobs } = options;
  const scenarios =
    replay === undefined ? seeds.map((seed) => scenarioOf(seed, { profile })) : [loadScenario(replay)];
  // The runners share one iterator, so each scenario runs once.
  const queue = scenarios.values();
  const summaries: RunSummary[] = [];
  const runners = Array.from({ length: jobs }, () => new Runner());
  const interrupt = async (): Promise<void> => {
    await Promise.all(runners.map((runner) => runner.close()));
    process.exitCode = INTERRUPTED;
  };
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void interrupt());
  const work = async (runner: Runner): Promise<void> => {
    try {
      for (const scenario of queue)
        summaries.push(await report({ scenario, result: await runner.run(scenario) }, options, runner));
    } finally {
      await runner.close();
    }
  };
  await Promise.all(runners.map(work));
  return summaries;
}

function usageError(message: string): number {
  process.stderr.write(`${message}\n\n${USAGE}`);
  return 2;
}

async function main(options: SimulateOptions): Promise<number> {
  const { seeds, replay, real } = options;
  if (replay !== undefined && !existsSync(replay)) return usageError(`--replay: "${replay}" does not exist.`);
  if (real === undefined) return summarize(await runAll(options), options);
  const { findServer, runReal } = await import('./real/run-real.ts');
  const server = await findServer(real);
  if ('missing' in server) return usageError(`--real: ${server.missing}.`);
  const runs: RunSummary[] = [];
  for (const seed of seeds) runs.push(await report(await runReal(server, seed), options));
  return summarize(runs, options);
}

/** Returns the exit code. */
function summarize(runs: RunSummary[], { invariant, allow }: SimulateOptions): number {
  const results = runs.flatMap(({ invariants }) => invariants);
  const minutes = Math.round(runs.reduce((sum, { durationMs }) => sum + durationMs, 0) / 60_000);
  const kinds = runs.map((run) => run.kinds);
  const failed = kinds.filter(({ length }) => length > 0).length;
  const totals = `Runs: ${runs.length}. Failed: ${failed}. Cluster time: ${minutes} min. Real time: ${Math.round(process.uptime())} s.`;
  print([
    ...summaryLines(results),
    '',
    ...harmLines(kinds),
    ...harmfulLines(runs),
    '',
    messageLine(runs.flatMap(({ messageCounts }) => messageCounts)),
    failureCountLine(runs),
    totals,
  ]);
  if (allow !== undefined) {
    const regressions = findRegressions(runs, allow, loadKnownFailures());
    print(regressions);
    if (regressions.length > 0) return 1;
  } else if (failed > 0) return 1;
  if (invariant !== undefined && !results.some((each) => each.invariant === invariant))
    return usageError(`--invariant: "${invariant}" is unknown. Omit the option to list the names.`);
  return 0;
}

const parsed = parseOptions(process.argv.slice(2));
process.exitCode = parsed.ok ? await main(parsed.value) : usageError(parsed.error);
