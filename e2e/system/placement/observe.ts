/** Derives what happened to an instance from its state before and after. Shares no code with the placement model. */

import * as z from 'zod/mini';
import type { InstanceOutcome } from '#core/wire/instance-plan.ts';
import type { ServerApi } from './server-api.ts';

const Instance = z.object({
  project: z.string(),
  name: z.string(),
  location: z.string(),
  status: z.string(),
  ephemeral: z.boolean(),
  /** Set by every start. */
  last_used_at: z.string(),
});
export type InstanceState = z.infer<typeof Instance>;

/** By `instanceKey`. */
export type InstanceStates = ReadonlyMap<string, InstanceState>;

export const instanceKey = ({ project, name }: { project: string; name: string }): string =>
  `${project}/${name}`;

export async function readInstances(api: ServerApi): Promise<InstanceStates> {
  const list = z
    .array(Instance)
    .parse(await api.request('GET', '/1.0/instances?recursion=1&all-projects=true'));
  return new Map(list.map((instance) => [instanceKey(instance), instance]));
}

export type ObservedOutcome = Exclude<InstanceOutcome, 'fails' | 'unknown'>;

export function observedOutcome(before: InstanceState, after: InstanceState | undefined): ObservedOutcome {
  if (after === undefined) return 'deleted';
  const moved = after.location !== before.location;
  if (before.status === 'Stopped') {
    if (after.status !== 'Stopped') return 'starts';
    return moved ? 'moves-stopped' : 'unchanged';
  }
  if (after.status === 'Stopped') return 'stops';
  if (after.last_used_at !== before.last_used_at) return 'restarts';
  return moved ? 'live-migrates' : 'unchanged';
}
