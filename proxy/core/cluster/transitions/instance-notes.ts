/** Keeps what only Rollcall knows about an instance: why it is not running, and its earlier name. */

import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { type InstanceRecord, reasonOf } from '#core/domain/instances/interruption.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import type { InstanceReason } from '#core/wire/instance-reason.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { InstanceNotes } from '../state/instances.ts';
import type { Rename } from './instance-renames.ts';

type NoteSources = {
  /** All keys are values of `instanceId`. */
  listed: ReadonlyMap<string, Instance>;
  records: ReadonlyMap<string, InstanceRecord>;
  frozen: Iterable<[id: string, reason: InstanceReason | null]>;
  /** The instances that count as down although they cannot be read. */
  lost: readonly string[];
  /** A move can take an instance off the list for a moment. */
  mayReturn(id: string): boolean;
};

export type NoteKeeper = {
  onRename(rename: Rename, nowMs: number): void;
  /** Returns the same object until a note changes. */
  update(sources: NoteSources): InstanceNotes;
};

const isStopped = ({ status, lastKnown }: Instance): boolean =>
  (status === UNKNOWN ? lastKnown?.status : status) === 'Stopped';

/** `saved` are the instances from history. A record ends soon after its stop, so the reason lives on here. */
export function keepNotes(saved: readonly Instance[]): NoteKeeper {
  const stops = new Map<string, InstanceReason | null>();
  /** The last start before each saved stop. After a later one, the saved reason is that of another stop. */
  const savedStarts = new Map<string, number>();
  const former = new Map<string, NonNullable<Instance['formerly']>>();
  for (const instance of saved) {
    const { reason = { kind: 'unrecorded' }, formerly } = instance;
    if (isStopped(instance)) {
      stops.set(instanceId(instance), reason);
      savedStarts.set(instanceId(instance), instance.lastUsedAtMs ?? 0);
    }
    if (formerly) former.set(instanceId(instance), formerly);
  }
  let notes: InstanceNotes = new Map();
  let last: { listed: unknown; changing: unknown } | null = null;

  return {
    onRename({ from, to }, atMs) {
      const reason = stops.get(instanceId(from));
      if (reason !== undefined) stops.set(instanceId(to), reason);
      former.set(instanceId(to), { project: from.project, name: from.name, atMs });
    },
    update({ listed, records, frozen, lost, mayReturn }) {
      const recorded = [...records].flatMap(([id, record]) =>
        record.state.is === 'running' ? [] : [[id, reasonOf(record)] as const],
      );
      const changing = [recorded, [...frozen], lost] as const;
      if (listed === last?.listed && jsonEqual(changing, last.changing)) return notes;
      last = { listed, changing };

      for (const [id, reason] of recorded) {
        stops.set(id, reason);
        savedStarts.delete(id);
      }
      for (const known of [stops, savedStarts, former])
        for (const id of known.keys()) if (!listed.has(id) && !mayReturn(id)) known.delete(id);
      const freezes = new Map(changing[1]);
      const next = new Map<string, Pick<Instance, 'reason' | 'formerly' | 'downWithHost'>>();
      for (const [id, instance] of listed) {
        if (!isStopped(instance)) stops.delete(id);
        else if (!stops.has(id)) stops.set(id, { kind: 'never-seen-running' });
        else if ((instance.lastUsedAtMs ?? 0) > (savedStarts.get(id) ?? Infinity))
          stops.set(id, { kind: 'unrecorded' });
        const [reason, formerly] = [stops.has(id) ? stops.get(id) : freezes.get(id), former.get(id)];
        if (reason !== undefined || formerly)
          next.set(id, { ...(reason !== undefined && { reason }), ...(formerly && { formerly }) });
      }
      for (const id of lost) next.set(id, { ...next.get(id), downWithHost: true });
      if (!jsonEqual([...next], [...notes])) notes = next;
      return notes;
    },
  };
}
