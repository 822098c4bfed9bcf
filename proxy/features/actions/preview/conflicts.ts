/** Finds running operations that conflict with an action, whether Rollcall or another client started them. */

import { memberOfAction } from '#core/domain/activity/action.ts';
import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import type { Plan } from '#core/domain/placement/types.ts';
import type { Action } from '#core/wire/action.ts';
import { type Context, type Effect, plain, warning } from './findings.ts';

type Maintenance = { member: string; kind: 'evacuate' | 'restore' };

const STATUS_KINDS: ReadonlyMap<string, Maintenance['kind']> = new Map([
  ['Evacuating', 'evacuate'],
  ['Restoring', 'restore'],
]);

export function runningMaintenance({ operations, snapshot }: Context): Maintenance[] {
  const listed = (operations ?? snapshot.operations).flatMap((operation) =>
    isFinal(operation) ? [] : (maintenanceOf(operation) ?? []),
  );
  // Use member statuses only if the operations could not be read, because an interrupted operation leaves a
  // stale status behind.
  if (operations !== null) return listed;
  const byStatus = snapshot.members.flatMap(({ server_name: member, status }) => {
    const kind = STATUS_KINDS.get(status);
    return kind === undefined ? [] : { member, kind };
  });
  return [...listed, ...byStatus];
}

export const describeMaintenance = ({ member, kind }: Maintenance): string =>
  `${member} is being ${kind === 'evacuate' ? 'evacuated' : 'restored'}`;

/** Returns the running evacuation or restore that must finish before the action can start. */
export function blockingMaintenance(action: Action, context: Context): Maintenance | undefined {
  const members = new Set([memberOfAction(action)]);
  if (action.kind === 'move-instances') members.add(action.to);
  for (const { project, name } of 'instances' in action ? action.instances : []) {
    const instance = context.state.instances.find((each) => each.project === project && each.name === name);
    members.add(instance?.location ?? null).add(instance?.config['volatile.evacuate.origin'] ?? null);
  }
  return runningMaintenance(context).find(({ member }) => members.has(member));
}

/**
 * Exec and console sessions are ignored, because they stay open for a long time and do not lock their
 * instance.
 */
export const SESSIONS: ReadonlySet<string> = new Set(['Executing command', 'Showing console']);

/**
 * Warns about running operations on the affected instances. They do not block the action, because users need
 * a forced stop to recover from a stop that hangs.
 */
export function operationsOnInstances({ instances }: Plan, { operations }: Context): Effect[] {
  if (operations === null)
    return [plain('Running operations could not be read, so a conflict cannot be ruled out.')];
  return operations.flatMap((operation) => {
    if (isFinal(operation) || SESSIONS.has(operation.description) || maintenanceOf(operation) !== null)
      return [];
    // Some server versions omit the project, so use the member to distinguish instances with the same name.
    const affected = instances.find(
      ({ instance: { name, location } }) =>
        location === operation.location &&
        operation.subjects.includes(`/1.0/instances/${encodeURIComponent(name)}`),
    );
    if (affected === undefined) return [];
    const { name, location } = affected.instance;
    const text = `"${operation.description}" is running for an instance named ${name} on ${location}. This action may fail or interrupt it.`;
    return warning(`operation ${operation.id}`, text);
  });
}
