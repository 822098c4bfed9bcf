/** Assembles the preview of an action from the state of the cluster. */

import { instanceLabel } from '#core/domain/instances/instance.ts';
import type { Plan } from '#core/domain/placement/types.ts';
import type { Action, ActionPreview, Risks } from '#core/wire/action.ts';
import { INSTANCE_OUTCOMES, type InstancePlan } from '#core/wire/instance-plan.ts';
import { blockingMaintenance, describeMaintenance, operationsOnInstances } from './conflicts.ts';
import type { Blocker, Context, Effect, Findings } from './findings.ts';
import { previewInstanceAction } from './instance-actions.ts';
import { previewMaintenance } from './maintenance.ts';
import { ownHostEffect } from './own-host.ts';
import { effectsOfPlan, rowsOf } from './plan-effects.ts';
import { previewRemoval } from './removal.ts';
import { previewSettings } from './settings.ts';

/** `INSTANCE_OUTCOMES` is sorted by severity. Outcomes from this index on do not interrupt the instance. */
const FIRST_HARMLESS = INSTANCE_OUTCOMES.indexOf('live-migrates');

/** `plan` is the prediction behind the preview, if the action affects instances. */
export type Assessment = {
  preview: ActionPreview;
  blocker: Blocker | null;
  plan?: Plan;
  /** The effect on Rollcall itself, which the preview also lists. */
  ownHost?: Effect;
};

const WEIGHTS: readonly Effect['weight'][] = ['loss', 'warning', 'plain'];

export function assess(action: Action, context: Context): Assessment {
  const { refusal = null, blocker = null, effects: own = [], plan } = findingsOf(action, context);
  const instances = plan === undefined ? [] : rowsOf(plan);
  const planned =
    plan === undefined || refusal !== null
      ? []
      : [
          ...effectsOfPlan(plan, context.state, action.kind === 'change-instances'),
          ...operationsOnInstances(plan, context),
        ];
  // A maintenance run can outlast a refusal, and a member's warning needs no prediction.
  const isPredictable = refusal === null || context.snapshot.cluster.ownHost?.instance === undefined;
  const ownHost = isPredictable ? ownHostEffect(action, plan, context) : null;
  const effects = [...(ownHost && refusal === null ? [ownHost] : []), ...own, ...planned].toSorted(
    (a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight),
  );
  const needsConfirmation =
    refusal === null &&
    (effects.some(({ weight }) => weight === 'loss') || instances.some(({ outcome }) => outcome === 'stops'));
  return {
    preview: {
      fixed: [],
      refusal,
      effects: effects.map(({ risks: _risks, ...effect }) => effect),
      instances,
      risks: risksOf(effects, instances),
      current: null,
      toType: needsConfirmation ? confirmationText(action, context) : null,
      observedAtMs: context.nowMs,
    },
    blocker,
    ...(plan && { plan }),
    ...(ownHost && { ownHost }),
  };
}

function findingsOf(action: Action, context: Context): Findings {
  const running = blockingMaintenance(action, context);
  if (running !== undefined)
    return {
      refusal: `${describeMaintenance(running)}. Wait for that operation to finish.`,
      blocker: 'busy',
    };
  switch (action.kind) {
    case 'evacuate':
    case 'restore':
    case 'move-back':
      return previewMaintenance(action, context);
    case 'remove-member':
      return previewRemoval(action, context);
    case 'change-instances':
    case 'move-instances':
      return previewInstanceAction(action, context);
    default:
      return previewSettings(action, context);
  }
}

function confirmationText(action: Action, { state }: Context): string | null {
  if ('member' in action) return action.member;
  if (!('instances' in action)) return null;
  const [only, second] = action.instances;
  return only !== undefined && second === undefined
    ? instanceLabel(only, state.instances)
    : `${action.instances.length} instances`;
}

/** Collects the risks by which two previews of the same action are compared. */
function risksOf(effects: readonly Effect[], instances: readonly InstancePlan[]): Risks {
  const risks: Risks = {};
  for (const effect of effects) Object.assign(risks, effect.risks);
  for (const { project, name, outcome } of instances) {
    const severity = FIRST_HARMLESS - INSTANCE_OUTCOMES.indexOf(outcome);
    if (severity > 0) risks[`instance ${project}/${name}`] = severity;
  }
  return risks;
}
