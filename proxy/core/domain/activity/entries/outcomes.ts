/** Compares entries with a later list of instances. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Entry } from './entry.ts';

/** The server notes the time of a start on the clock of another member. */
const TOLERANCE_MS = SECOND_MS;

function findOutcome({ action, result, leaves, atMs }: Entry, instance: Instance): Entry['outcome'] {
  const { status, lastKnown, lastUsedAtMs, createdAtMs } = instance;
  if (action === 'instance-deleted' && result === 'done') return 'created again';
  const isLater = (ms: number | null): boolean => (ms ?? 0) > atMs + TOLERANCE_MS;
  if (isLater(lastUsedAtMs) || isLater(createdAtMs)) return undefined;
  if (leaves === 'paused') return status === 'Frozen' ? 'still paused' : undefined;
  // An instance stays stopped while its member is down.
  if (leaves !== 'stopped' || (lastKnown?.status ?? status) !== 'Stopped') return undefined;
  return status === 'Stopped' ? 'still stopped' : 'stopped when last seen';
}

/** Says what has become of an instance in its last stop or pause, and in its deletion. `entries` are sorted oldest first. */
export function withOutcomes(entries: readonly Entry[], instances: readonly Instance[]): Entry[] {
  const byName = new Map(instances.map((each) => [qualifiedName(each), each]));
  const last = new Map(entries.flatMap((each) => (each.leaves ? [[each.instances[0], each] as const] : [])));
  return entries.map((entry) => {
    const [name = ''] = entry.instances;
    const instance = (last.get(name) === entry || entry.action === 'instance-deleted') && byName.get(name);
    const outcome = instance && findOutcome(entry, instance);
    return outcome ? { ...entry, outcome } : entry;
  });
}
