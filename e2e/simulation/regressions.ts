/** Decides whether a batch of new seeds passes. */

import { RUN_COMPLETES } from './runner.ts';
import type { SavedScenario } from './scenario-file.ts';
import type { Setup } from './scenario.ts';

/** `kinds` has every kind of violation in the run, and `harmful` those that were harmful. */
export type RunFindings = { seed: number; gateway: Setup['gateway']; kinds: string[]; harmful: string[] };

export type BatchLimits = {
  /** Applies to the runs without a gateway. */
  failedPercent: number;
  failedGatewayRuns: number;
  harmfulRuns: number;
};

type FailureCount = { failed: number; total: number };

type KnownFailure = Pick<SavedScenario, 'harmful'> & { setup: Pick<Setup, 'gateway'> };

/**
 * A new seed never has the schedule of a known failure, so they are compared by their harmful kinds. What Rollcall
 * misses behind a gateway excuses nothing where it reaches every member.
 */
const unknownHarmOf = ({ gateway, harmful }: RunFindings, known: readonly KnownFailure[]): string[] =>
  harmful.filter(
    (kind) =>
      !known.some(
        (each) => each.harmful?.includes(kind) && (each.setup.gateway === undefined || gateway !== undefined),
      ),
  );

/** Most runs with a gateway fail, so a common rate would hide a regression in the others. */
function countFailures(runs: readonly RunFindings[]): Record<'direct' | 'gateway', FailureCount> {
  const count = (group: readonly RunFindings[]): FailureCount => ({
    failed: group.filter(({ kinds }) => kinds.length > 0).length,
    total: group.length,
  });
  return {
    direct: count(runs.filter(({ gateway }) => gateway === undefined)),
    gateway: count(runs.filter(({ gateway }) => gateway !== undefined)),
  };
}

export function failureCountLine(runs: readonly RunFindings[]): string {
  const { direct, gateway } = countFailures(runs);
  return `Failed without a gateway: ${direct.failed} of ${direct.total}. With a gateway: ${gateway.failed} of ${gateway.total}.`;
}

export function harmfulLines(runs: readonly RunFindings[]): string[] {
  const harmful = runs.filter((run) => run.harmful.length > 0).toSorted((a, b) => a.seed - b.seed);
  return [
    `Harmful runs: ${harmful.length}`,
    ...harmful.map(
      ({ seed, gateway, harmful: kinds }) =>
        `  Seed ${seed}${gateway === undefined ? '' : ` (gateway=${gateway})`}: ${kinds.join(', ')}`,
    ),
  ];
}

/** Returns one line for each reason to fail. */
export function findRegressions(
  runs: readonly RunFindings[],
  { failedPercent, failedGatewayRuns, harmfulRuns }: BatchLimits,
  known: readonly KnownFailure[],
): string[] {
  const { direct, gateway } = countFailures(runs);
  const percent = direct.total === 0 ? 0 : (100 * direct.failed) / direct.total;
  const harmful = runs.filter((run) => run.harmful.length > 0);
  return [
    runs.some(({ kinds }) => kinds.includes(RUN_COMPLETES)) && 'A run did not complete.',
    ...harmful.map((run) => {
      const unknown = unknownHarmOf(run, known);
      return (
        unknown.length > 0 && `Seed ${run.seed} is harmful and is not a known failure: ${unknown.join(', ')}`
      );
    }),
    harmful.length > harmfulRuns &&
      `The number of harmful runs is ${harmful.length}, more than ${harmfulRuns}.`,
    percent > failedPercent &&
      `${percent.toFixed(1)}% of the runs without a gateway failed, more than ${failedPercent}%.`,
    gateway.failed > failedGatewayRuns &&
      `The number of failed runs with a gateway is ${gateway.failed}, more than ${failedGatewayRuns}.`,
  ].filter((line) => line !== false);
}
