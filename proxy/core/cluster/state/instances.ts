/** The instances of a cluster: the last fetched list, updated by later events. */

import { boundedMap } from '#core/domain/bounded-map.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { NO_INSTANCES, UNKNOWN, compareInstances, instanceId } from '#core/domain/instances/instance.ts';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import { restartOf } from '#core/domain/instances/stop-evidence.ts';
import { asUnknown, isPlaceholder, unreachableSinceMs } from '#core/domain/instances/unknown-instances.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import type { SavedInstances } from '#core/history/resume/saved-instances.ts';
import type { AddressesFact } from '#core/history/stored/instance.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { InstanceCounts } from '#core/wire/member-metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { createMemberIndexer } from './instances-by-member.ts';

const MAX_COPY_NOTES = 50_000;

/** What the server does not record about an instance's copies. */
type CopyNote = Pick<MonitoredInstance, 'exportedAtMs' | 'arrivedAtMs'>;

type InstanceNote = Pick<Instance, 'reason' | 'formerly' | 'downWithHost'> & CopyNote;
/** By `instanceId`. */
export type InstanceNotes = ReadonlyMap<string, InstanceNote>;

/**
 * What became of the instances that a list lacks. Those in `found` were read on their own, and those in `gone`, by
 * `instanceId`, no longer exist. The others keep a reading from after `currentAfterMs`, and otherwise become Unknown.
 */
type Absences = { found: readonly Instance[]; gone: ReadonlySet<string>; currentAfterMs: number };

/** The optional `readAtMs` is when the request was sent. A response never overwrites a newer one. */
export type Instances = {
  /** Omit `absences` only if the list is known to be complete. */
  replace(list: readonly Instance[], readAtMs?: number, absences?: Absences): void;
  /** The instances, by `instanceId`, that the last list lacked and that have not been read since. */
  omitted(): ReadonlySet<string>;
  /** Adds or updates an instance. */
  put(instance: Instance, readAtMs?: number): void;
  remove(instance: InstanceRef, readAtMs?: number): void;
  /** Marks an instance as Unknown, unless it has been read since it changed at `changedAtMs`. */
  markUnread(instance: InstanceRef, changedAtMs: number): void;
  /** Marks instances as Unknown if their member became unreachable after they were read. */
  setMembers(members: readonly Member[]): void;
  /** Returns the reachable members that still have Unknown instances. */
  outdatedMembers(): string[];
  /** When the instance was last read. Without an argument, when the whole list was. */
  readAtMs(instance?: InstanceRef): number;
  /** Returns a copy of the current read times, by `instanceId`. */
  readTimes(): (id: string) => number;
  /** Returns the instance as it was last read, even if its member is unreachable. */
  lastReading(instance: InstanceRef): MonitoredInstance | undefined;
  /** Returns the instances on one member, sorted by project and name. */
  on(member: string): Instance[];
  /** Returns the same array until an instance changes. Null if the list has not been loaded. */
  list(): readonly Instance[] | null;
  /** `list` by location. A member keeps its array until one of its instances changes. */
  byMember(): ReadonlyMap<string, readonly Instance[]>;
  /** Like `list`, but with the notes, for the API and the history. */
  annotated(): readonly Instance[] | null;
  setNotes(notes: InstanceNotes): void;
  /** Each time only moves forward. History stores them with the instance. */
  noteCopies(instance: MonitoredInstance, note: CopyNote): void;
  /** The instances from history until the list has been loaded. Never show them as current. */
  lastKnown(): readonly MonitoredInstance[];
  size(): number;
  /** Null if the list has not been loaded. */
  counts(member: string): InstanceCounts | null;
  /** The current and the recent interruptions of instances. History stores them with the instances. */
  records(): readonly InstanceRecord[];
  /** Whether the instance is known to be stopped, deleted or renamed on purpose. */
  isIdle(instance: InstanceRef): boolean;
  /** `hasLeft` tells whether an instance was listed until recently. */
  setRecords(records: readonly InstanceRecord[], hasLeft?: (id: string) => boolean): void;
  /** History stores them, so that a loss is noticed across a restart. */
  expectedAddresses(): readonly AddressesFact[];
  setExpectedAddresses(all: readonly AddressesFact[]): void;
  /** Loads the state from history. It stays out of `list`, and serves to interpret the next one. */
  restore(saved: SavedInstances | null): void;
  /** Call it when polling starts. Returns the last known state, with which the first list is compared. */
  resume(lastReadAtMs: number | null): SavedInstances | null;
  /** Replaces the function that is called when a response has changed the list. */
  setReadingListener(listener: () => void): void;
  clear(): void;
};

function withNote(instance: Instance, own: InstanceNote | undefined): Instance {
  // The last known state of an unreachable instance comes from history, with its notes.
  const { reason: _reason, downWithHost: _downWithHost, ...rest } = instance;
  if (own?.downWithHost && instance.status === UNKNOWN) return { ...rest, ...own };
  const hasReason = [instance.status, instance.lastKnown?.status].some(
    (each) => each === 'Stopped' || each === 'Frozen',
  );
  const { reason: _ownReason, downWithHost: _ownDownWithHost, ...lasting } = own ?? {};
  return { ...rest, ...(hasReason ? own : lasting) };
}

/** A new instance of the same name has another UUID, but an imported backup has that of its original. */
const copyKey = (ref: InstanceRef, { uuid, createdAtMs }: MonitoredInstance): string =>
  `${instanceId(ref)} ${uuid ?? createdAtMs}`;

export function createInstances(): Instances {
  let readings: Map<string, Instance> | null = null;
  let listReadAtMs = 0;
  /** The read times of instances that the list omitted, or that were fetched or found to be deleted after it. */
  const singleReadAtMs = new Map<string, number>();
  const omitted = new Set<string>();
  let saved: SavedInstances | null = null;
  let records: readonly InstanceRecord[] = [];
  let addresses: readonly AddressesFact[] = [];
  let hasLeft = (_id: string): boolean => false;
  /** Null in a proxy that does not poll, whose list already has them. */
  let notes: InstanceNotes | null = null;
  let annotated: { from: unknown; notes: unknown; list: readonly Instance[] } | null = null;
  /** The list to which the records belong. */
  let judged: readonly Instance[] | null = null;
  /** The times of the stops that an event reported, by instance. */
  let stopEvents = new Map<string, number>();
  /** When each unreachable member became unreachable. */
  let unreachable = new Map<string, number>();
  const copyNotes = boundedMap<CopyNote>(MAX_COPY_NOTES);
  const indexOf = createMemberIndexer();
  let listed: readonly Instance[] | null = null;
  /**
   * The last array passed to `replace`, or null after any later change. It detects an unchanged response,
   * which is parsed to the same array.
   */
  let given: readonly Instance[] | null = null;
  let onReading = (): void => {};
  const changed = (): void => {
    [listed, given] = [null, null];
  };

  const readAtMsOf = (id: string): number => singleReadAtMs.get(id) ?? listReadAtMs;
  const shown = (id: string, instance: Instance): Instance => {
    const sinceMs = unreachable.get(instance.location);
    const isCurrent = sinceMs === undefined || readAtMsOf(id) > sinceMs;
    const current = isCurrent ? instance : asUnknown(instance, readAtMsOf(id));
    const stoppedAtMs = current.status === UNKNOWN ? stopEvents.get(id) : undefined;
    // During a clean shutdown, the stop event is the last observation: the daemon exits before the next read.
    return stoppedAtMs === undefined || current.lastKnown?.status === 'Stopped'
      ? current
      : { ...current, lastKnown: { status: 'Stopped', atMs: stoppedAtMs } };
  };
  const all = (): readonly Instance[] | null =>
    (listed ??= readings && Array.from(readings, ([id, instance]) => shown(id, instance)));
  const noteCopies: Instances['noteCopies'] = (instance, note) => {
    for (const field of ['exportedAtMs', 'arrivedAtMs'] as const) {
      const [known, atMs = 0] = [copyNotes.get(copyKey(instance, instance)), note[field]];
      if (atMs <= (known?.[field] ?? 0)) continue;
      copyNotes.set(copyKey(instance, instance), { ...known, [field]: atMs });
      annotated = null;
    }
  };
  /** An unchanged instance keeps its object, so that the recorder need not compare it. */
  const noted = new WeakMap<Instance, { own: InstanceNote | undefined; result: Instance }>();
  const withNotes = (instance: Instance): Instance => {
    const note = notes?.get(instanceId(instance));
    const former = note?.formerly && copyNotes.get(copyKey(note.formerly, instance));
    if (former) noteCopies(instance, former);
    const copies = copyNotes.get(copyKey(instance, instance));
    const own = copies === undefined ? note : { ...note, ...copies };
    if (notes === null || (own === undefined && !('reason' in instance) && !instance.downWithHost))
      return instance;
    const known = noted.get(instance);
    const result = known && jsonEqual(known.own, own) ? known.result : withNote(instance, own);
    noted.set(instance, { own, result });
    return result;
  };
  const allAnnotated = (): readonly Instance[] | null => {
    const from = all();
    if (from === null) return null;
    if (annotated?.from !== from || annotated.notes !== notes)
      annotated = { from, notes, list: from.map(withNotes) };
    return annotated.list;
  };
  const byMember: Instances['byMember'] = () => indexOf(all()).instances;
  const counts = (): ReadonlyMap<string, InstanceCounts> => indexOf(all()).counts;

  /** Replaces the placeholders of members that did not respond with the instances' last known state. */
  const withLastKnown = (list: readonly Instance[], found: readonly Instance[]): readonly Instance[] => {
    const both = [...list, ...found];
    if (!both.some(isPlaceholder)) return both;
    // A member that responded also returns a placeholder for an instance that it cannot load. A later read does
    // not show that the member responded to the list.
    const responded = new Set(list.filter((each) => !isPlaceholder(each)).map(({ location }) => location));
    const earlier = saved === null ? readings : new Map(saved.list.map((each) => [instanceId(each), each]));
    return both.map((instance) => {
      if (!isPlaceholder(instance)) return instance;
      const { location } = instance;
      const id = instanceId(instance);
      const previous = earlier?.get(id) ?? instance;
      if (responded.has(location)) {
        const { lastKnown: _lastKnown, unresponsive: _unresponsive, ...configuration } = previous;
        return { ...configuration, location, status: 'Error' };
      }
      const unknown = asUnknown(previous, saved?.readAtMs ?? readAtMsOf(id));
      return unknown.location === location ? unknown : { ...unknown, location };
    });
  };
  const update = (id: string, instance: Instance | null, readAtMs: number | undefined): void => {
    if (readings === null || (readAtMs ?? Infinity) < readAtMsOf(id)) return;
    if (readAtMs !== undefined) {
      singleReadAtMs.set(id, readAtMs);
      omitted.delete(id);
      onReading();
    }
    if (instance === null) readings.delete(id);
    else readings.set(id, instance);
    changed();
  };
  const keptFromBefore = (next: ReadonlyMap<string, Instance>, { gone, currentAfterMs }: Absences) =>
    (saved?.list ?? all() ?? []).flatMap((last) => {
      const id = instanceId(last);
      if (next.has(id) || gone.has(id)) return [];
      const atMs = saved?.readAtMs ?? readAtMsOf(id);
      return { id, atMs, instance: saved === null && atMs > currentAfterMs ? last : asUnknown(last, atMs) };
    });

  return {
    replace(list, readAtMs = Infinity, absences) {
      const found = absences?.found ?? [];
      if (list !== given || unreachable.size > 0) {
        const next = new Map(withLastKnown(list, found).map((instance) => [instanceId(instance), instance]));
        const kept = absences ? keptFromBefore(next, absences) : [];
        for (const [id, atMs] of singleReadAtMs) {
          const newer = readings?.get(id);
          // A member that is listed as Offline can be read directly, while the list has only placeholders.
          const isDirect =
            next.get(id)?.status === UNKNOWN &&
            atMs > (unreachable.get(newer?.location ?? '') ?? Infinity) &&
            readAtMs - atMs < GRACE_MS.start;
          if (atMs <= readAtMs && !isDirect) singleReadAtMs.delete(id);
          else if (newer === undefined) next.delete(id);
          else next.set(id, newer);
        }
        omitted.clear();
        for (const { id, atMs, instance } of kept.filter((each) => !next.has(each.id))) {
          next.set(id, instance);
          // History can come from a clock that was ahead, and must not outrank the next reading.
          singleReadAtMs.set(id, Math.min(atMs, readAtMs));
          omitted.add(id);
        }
        readings = next;
        changed();
        onReading();
        given = singleReadAtMs.size + found.length === 0 ? list : null;
      }
      saved = null;
      // A list without a time comes from another proxy, which has already marked the Unknown instances.
      if (readAtMs === Infinity) {
        unreachable.clear();
        notes = null;
      } else listReadAtMs = readAtMs;
    },
    omitted: () => omitted,
    put: (instance, readAtMs) => update(instanceId(instance), instance, readAtMs),
    remove: (instance, readAtMs) => update(instanceId(instance), null, readAtMs),
    markUnread(ref, changedAtMs) {
      const id = instanceId(ref);
      const instance = readings?.get(id);
      if (instance && readAtMsOf(id) < changedAtMs)
        update(id, asUnknown(instance, readAtMsOf(id)), undefined);
    },
    setMembers(members) {
      const next = new Map<string, number>();
      for (const member of members) {
        const sinceMs = unreachableSinceMs(member);
        if (sinceMs !== null) next.set(member.server_name, sinceMs);
      }
      if (next.size === unreachable.size && [...next].every(([name, ms]) => unreachable.get(name) === ms))
        return;
      // The old readings of a member that is back must not be shown as current again.
      for (const [id, instance] of readings ?? []) readings?.set(id, shown(id, instance));
      unreachable = next;
      changed();
    },
    outdatedMembers: () =>
      [...counts()].flatMap(([member, { unknown }]) =>
        unknown === undefined || unreachable.has(member) ? [] : member,
      ),
    readAtMs: (instance) => (instance === undefined ? listReadAtMs : readAtMsOf(instanceId(instance))),
    readTimes() {
      const [singles, listAtMs] = [new Map(singleReadAtMs), listReadAtMs];
      return (id) => singles.get(id) ?? listAtMs;
    },
    on: (member) => (byMember().get(member) ?? []).map(withNotes).toSorted(compareInstances),
    byMember,
    list: all,
    annotated: allAnnotated,
    setNotes(next) {
      notes = next;
    },
    lastKnown: () => saved?.list ?? all() ?? [],
    lastReading: (instance) => readings?.get(instanceId(instance)),
    size: () => readings?.size ?? 0,
    counts: (member) => (readings === null ? null : (counts().get(member) ?? NO_INSTANCES)),
    records: () => records,
    isIdle(ref) {
      const id = instanceId(ref);
      const instance = readings?.get(id);
      const state = records.find((each) => instanceId(each) === id)?.state.is ?? 'idle';
      if (instance === undefined) return state === 'idle' && hasLeft(id);
      // Until the next snapshot, a new reading has no record.
      return state === 'idle' && instance.status === 'Stopped' && judged?.includes(instance) === true;
    },
    setRecords(next, left = hasLeft) {
      hasLeft = left;
      judged = all();
      records = next;
      const stops = next.flatMap(({ evidence, state, ...ref }): [string, number][] =>
        evidence.stop && state.is !== 'running' && !restartOf(evidence)
          ? [[instanceId(ref), evidence.stop.seenAtMs]]
          : [],
      );
      const isSame = stops.every(([id, atMs]) => stopEvents.get(id) === atMs);
      stopEvents = new Map(stops);
      if (!isSame && unreachable.size > 0) changed();
    },
    expectedAddresses: () => addresses,
    setExpectedAddresses(next) {
      if (next.length !== addresses.length || next.some((each, index) => each !== addresses[index]))
        addresses = next;
    },
    noteCopies,
    restore(state) {
      saved = state;
      addresses = state?.addresses ?? [];
      records = state?.records ?? [];
    },
    resume(lastReadAtMs) {
      // The earlier read times may come from a clock that has jumped since.
      singleReadAtMs.clear();
      listReadAtMs = saved?.readAtMs ?? lastReadAtMs ?? 0;
      const list = lastReadAtMs === null ? null : allAnnotated();
      for (const each of saved?.list ?? list ?? []) noteCopies(each, each);
      return saved ?? (list && { list, readAtMs: listReadAtMs, records });
    },
    setReadingListener(listener) {
      onReading = listener;
    },
    clear() {
      readings = null;
      changed();
    },
  };
}
