// Differential test: previews against what real daemons do. Set PLACEMENT_SEED to try other instances.
import { availableParallelism } from 'node:os';
import { expect, it } from 'vitest';
import type { Software } from '../../clusters/software.ts';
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

/** About three times the duration on an idle machine. */
const TIMEOUT_MS = 12 * 60_000;

type Bench = { lab: Lab; operator: Operator };

/** Returns the cluster for further tests, which must leave it without instances and with all members online. */
export function testPlacement(software: Software, skippedRounds: readonly string[] = []): () => Bench {
  const bench = useSharedFixture(async (onFinished) => {
    const desk = await startActionsFixture(software, onFinished);
    return { lab: await prepareLab(desk.cluster, onFinished), operator: await connectToRollcall(desk) };
  });

  it(
    `evacuates and restores instances as previewed (seed ${SEED})`,
    { timeout: TIMEOUT_MS },
    async ({ annotate }) => {
      const { lab, operator } = bench();
      const scenarios = generateScenarios(SEED, software.product).filter(
        ({ title }) => !skippedRounds.includes(title),
      );
      const actions: CheckedAction[] = [];
      for (const scenario of scenarios) {
        const round = await runRound(lab, operator, scenario);
        expect.soft(round.flatMap(({ mismatches }) => mismatches)).toEqual([]);
        actions.push(...round);
      }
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
    },
  );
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
