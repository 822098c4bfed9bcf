/** Runs one scenario: preview, evacuate and compare, then the same for the way back. */

import type { Action } from '#core/wire/action.ts';
import type { InstancePlan } from '#core/wire/instance-plan.ts';
import { findMismatches } from './compare.ts';
import type { Lab } from './lab.ts';
import { readInstances } from './observe.ts';
import type { Operator } from './operator.ts';
import type { Scenario } from './scenario.ts';

export type CheckedAction = {
  kind: Action['kind'];
  plans: readonly InstancePlan[];
  failed: boolean;
  mismatches: string[];
};

export async function runRound(
  lab: Lab,
  operator: Pick<Operator, 'preview' | 'run'>,
  scenario: Scenario,
): Promise<CheckedAction[]> {
  const member = lab.members.source;
  const restore: Action = { kind: 'restore', member, moveBack: true };
  const check = async (action: Action): Promise<CheckedAction> => {
    const before = await readInstances(lab.api);
    const { instances, risks } = await operator.preview(action);
    const error = await operator.run(action);
    const after = await readInstances(lab.api);
    const mismatches = findMismatches({ instances, fails: 'failure' in risks }, { before, after, error });
    return {
      kind: action.kind,
      plans: instances,
      failed: error !== null,
      mismatches: mismatches.map((mismatch) => `${scenario.title}, ${action.kind}: ${mismatch}`),
    };
  };

  await lab.build(scenario);
  const evacuation = await check({ kind: 'evacuate', member, mode: scenario.mode });
  await lab.changeMovedInstances(scenario);
  const back = await check(evacuation.failed ? { kind: 'move-back', member } : restore);
  await lab.clear();
  // A failed restore leaves the member evacuated.
  if (back.kind === 'restore' && back.failed) await operator.run(restore);
  return [evacuation, back];
}
