/** Collects the risks by which two previews of the same action are compared. */
import type { Risks } from '../../wire/action.ts';
import { INSTANCE_OUTCOMES, type InstancePlan } from '../../wire/instance-plan.ts';
import type { Effect } from './findings.ts';

/** `INSTANCE_OUTCOMES` is sorted by severity. Outcomes from this index on do not interrupt the instance. */
const FIRST_HARMLESS = INSTANCE_OUTCOMES.indexOf('live-migrates');

export function risksOf(effects: readonly Effect[], instances: readonly InstancePlan[]): Risks {
  const risks: Risks = {};
  for (const effect of effects) Object.assign(risks, effect.risks);
  for (const { project, name, outcome } of instances) {
    const severity = FIRST_HARMLESS - INSTANCE_OUTCOMES.indexOf(outcome);
    if (severity > 0) risks[`instance ${project}/${name}`] = severity;
  }
  return risks;
}
