/** Predicts what an action does to Rollcall itself. */

import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import type { Plan, PlannedInstance } from '#core/domain/placement/types.ts';
import { clientOf, joinArgs } from '#core/domain/text/shell.ts';
import type { Action } from '#core/wire/action.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { type Context, type Effect, loss, warning } from './findings.ts';

const RISK = 'own-host';
const UNAVAILABLE = 'The dashboard and alerts will be unavailable';

/** A `loss` means that Rollcall may not come back by itself. Returns null if it is not interrupted. */
export function ownHostEffect(action: Action, plan: Plan | undefined, context: Context): Effect | null {
  const { member, instance } = context.snapshot.cluster.ownHost ?? {};
  if (instance === undefined)
    return action.kind === 'evacuate' && action.member === member
      ? warning(RISK, `Rollcall runs on ${member}. ${UNAVAILABLE} while that host is down.`)
      : null;

  const isOwn = (other: InstanceRef): boolean => instanceId(other) === instanceId(instance);
  const subject = `Rollcall runs in instance ${instanceLabel(instance, context.state.instances)}`;
  const advice = (text: string, verb: string[], ...args: string[]): string => {
    const client = clientOf(context.server.product);
    const command = joinArgs([client, ...verb, instance.name, ...args, '--project', instance.project]);
    return command === null ? `${text}.` : `${text}: ${command}`;
  };
  const restarts = warning(RISK, `${subject}. ${UNAVAILABLE} until that instance has started again.`);

  if (action.kind === 'change-instances') {
    if (!action.instances.some(isOwn)) return null;
    if (action.change === 'stop' || action.change === 'freeze')
      return loss(RISK, advice(`${subject}. ${UNAVAILABLE} until you start it from a terminal`, ['start']));
    return action.change === 'restart' ? restarts : null;
  }

  const planned = plan?.instances.find((each) => isOwn(each.instance));
  if (planned === undefined)
    return action.kind === 'evacuate' && action.member === member && context.visibility !== 'all'
      ? loss(RISK, `${subject}, which could not be read. If it cannot move, Rollcall stops with it.`)
      : null;
  if (!isInterrupted(planned, action)) return null;
  // For this action, Rollcall sends the requests to stop, move and start the instance itself.
  if (action.kind === 'move-back')
    return loss(RISK, `${subject}, and cannot start it again after stopping it. Move it from a terminal.`);
  if (planned.outcome === 'restarts') return restarts;
  if (planned.outcome !== 'stops' || action.kind !== 'evacuate')
    return loss(
      RISK,
      `${subject}, which may not be running afterward. ${planned.reason} Move it from a terminal first.`,
    );

  const problem = `${subject}, which stops, so Rollcall cannot restore ${action.member}. ${planned.reason}`;
  if (action.mode === 'stop') return loss(RISK, `${problem} Choose another mode.`);
  const fix = planned.instance.expanded_config['cluster.evacuate']?.endsWith('migrate')
    ? 'Move it from a terminal first.'
    : advice('If another member can run it, let it move', ['config', 'set'], 'cluster.evacuate=migrate');
  return loss(RISK, `${problem} ${fix}`);
}

/** An instance that an evacuation leaves running goes down with its host. */
const isInterrupted = ({ outcome }: PlannedInstance, { kind }: Action): boolean =>
  outcome === 'unchanged' ? kind === 'evacuate' : outcome !== 'live-migrates';
