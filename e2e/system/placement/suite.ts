// Differential test: previews against what real daemons do. Set PLACEMENT_SEED to try other instances.

import { availableParallelism } from 'node:os';
import { expect, it } from 'vitest';
import type { Software } from '#e2e/clusters/software.ts';
import { startActionsFixture } from '../actions-fixture.ts';
import { useSharedFixture } from '../shared-fixture.ts';
import { type Lab, prepareLab } from './lab.ts';
import { type Operator, connectToRollcall } from './operator.ts';
import { type CheckedAction, runRound } from './round.ts';
import { generateScenarios } from './scenario.ts';

const SEED = Number(process.env['PLACEMENT_SEED'] ?? 20_261_226);
/** On a host with 32 or more CPU threads Incus moves instances in parallel, so a failure makes the others unpredictable. */
const MAX_UNKNOWN_SHARE = availableParallelism() < 32 ? 0.02 : 0.25;
const MIN_PREDICTED_SHARE = availableParallelism() < 32 ? 0.85 : 0.7;

/** Each round creates, moves and deletes its own containers. */
const ROUND_TIMEOUT_MS = 240_000;

type Bench = { lab: Lab; operator: Operator };

/** Returns the cluster for further tests, which must leave it without instances and with all members online. */
export function testPlacement(software: Software, skippedRounds: readonly string[] = []): () => Bench {
  const bench = useSharedFixture(async (onFinished) => {
    const desk = await startActionsFixture(software, onFinished);
    return { lab: await prepareLab(desk.cluster, onFinished), operator: await connectToRollcall(desk) };
  });

  const scenarios = generateScenarios(SEED, software.product).filter(
    ({ title }) => !skippedRounds.includes(title),
  );
  const actions: CheckedAction[] = [];

  it.each(scenarios)(
    `evacuates and restores instances as previewed: $title (seed ${SEED})`,
    { timeout: ROUND_TIMEOUT_MS },
    async (scenario) => {
      const round = await runRound(bench().lab, bench().operator, scenario);
      actions.push(...round);
      expect(round.flatMap(({ mismatches }) => mismatches)).toEqual([]);
    },
  );

  it('predicted most instances and every outcome in these rounds', async ({ annotate }) => {
    await annotate(summarize(actions));

    const evacuated = actions.flatMap(({ kind, plans }) => (kind === 'evacuate' ? plans : []));
    const predicted = evacuated.filter(({ outcome }) => outcome !== 'unknown');
    const onSource = scenarios
      .flatMap(({ instances }) => instances)
      .filter(({ member }) => member === 'source');
    expect(predicted.length / onSource.length).toBeGreaterThanOrEqual(MIN_PREDICTED_SHARE);
    // Live migration is missing because it needs VMs or CRIU.
    expect(predicted.map(({ outcome }) => outcome)).toEqual(
      expect.arrayContaining(['deleted', 'fails', 'stops', 'restarts', 'moves-stopped', 'unchanged']),
    );
    const all = actions.flatMap(({ plans }) => plans);
    const unknown = all.filter(({ outcome }) => outcome === 'unknown');
    expect(unknown.length / all.length).toBeLessThanOrEqual(MAX_UNKNOWN_SHARE);
    expect(actions.filter(({ failed }) => failed)).not.toEqual([]);
  });
  return bench;
}

function summarize(actions: readonly CheckedAction[]): string {
  return [...Map.groupBy(actions, ({ kind }) => kind)]
    .map(([kind, runs]) => {
      const plans = runs.flatMap((run) => run.plans);
      const outcomes = [...Map.groupBy(plans, ({ outcome }) => outcome)].map(
        ([outcome, { length }]) => `${length} ${outcome}`,
      );
      const failures = runs.filter(({ failed }) => failed).length;
      const targets = plans.filter(({ target }) => target !== null).length;
      return `${kind}: ${runs.length} runs (${failures} failed), ${plans.length} instances (${outcomes.join(', ')}), ${targets} exact targets`;
    })
    .join('\n');
}
