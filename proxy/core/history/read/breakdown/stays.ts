/** Reads where instances were during a range, and follows them through renames. Call within `catchStoreErrors`. */

import * as z from 'zod/mini';
import { followName } from '#core/domain/members/renames.ts';
import { volumeRefOf } from '#core/domain/resources/sizes.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import type { Fact, HistoryStore } from '#core/history/store.ts';
import { InstanceFact } from '#core/history/stored/instance.ts';
import { type UnreadableRow, readRow } from '#core/history/stored/read.ts';
import { type Volume, VolumeFact } from '#core/history/stored/volume.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { readMemberNames, readRenames } from '../member-names.ts';
import { unwrap } from '../store-reads.ts';
import { weeklyFacts } from '../weekly-facts.ts';
import type { Period } from './axis.ts';

/** A month can have many thousands of records, so only these fields are checked and kept. */
const StayFact = z.extend(
  z.pick(InstanceFact, {
    project: true,
    name: true,
    type: true,
    status: true,
    createdAtMs: true,
    lastUsedAtMs: true,
    formerly: true,
    limits: true,
    cpuAllowance: true,
    hasAllLimits: true,
    pools: true,
    volumes: true,
    uuid: true,
    hasProxy: true,
    ephemeral: true,
    ignore: true,
  }),
  { placement: z.exactOptional(z.object({ rootPool: z.string() })) },
);
export type StayFact = z.infer<typeof StayFact>;

/** A period in which an instance did not change. `member` has the name that it has at the end of the range. */
export type Stay = Period & { member: string; instance: StayFact };

export type Stays = {
  /** By the key from `identify`, oldest first. */
  byInstance: Map<string, Stay[]>;
  /** Every name that the selected members had. Undefined if all are selected. */
  memberNames: string[] | undefined;
  /** Returns the last name of the member that had `name` in the period. */
  lastMember(name: string, period: Period): string | null;
  /** Returns the last name of the instance that had `ref` at `atMs`. Its key differs from that of a later namesake. */
  identify(ref: InstanceRef, atMs: number): { key: string; ref: InstanceRef };
  /** The pools whose volumes Rollcall may not read at the end of the range. */
  deniedPools: string[];
  /** Whether any member has the instance with this key at the end of the range. */
  exists(key: string): boolean;
  /** Whether any member had the instance with this key at the start of the range. */
  existed(key: string): boolean;
};

/** A record can lack the placement, and then only a single pool is certain. */
export const rootPoolOf = ({ placement, pools }: StayFact): string | undefined =>
  placement?.rootPool ?? (pools?.length === 1 ? pools[0] : undefined);

export const isRunning = ({ instance }: Stay): boolean => instance.status !== 'Stopped';

export const isInPool =
  ({ name, remote }: { name: string; remote: boolean | null }, member: string) =>
  (stay: Stay): boolean =>
    rootPoolOf(stay.instance) === name && (remote === true || stay.member === member);

/** Whether the instance is known to have been in none of its `own` stays at `atMs`. */
export function wasAbsent(stays: Stays, key: string, own: readonly Stay[], atMs: number): boolean {
  if (own.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)) return false;
  const [first] = stays.byInstance.get(key) ?? [];
  if (first === undefined || first.instance.type === VOLUME) return false;
  return stays.existed(key) || first.fromMs <= atMs || (first.instance.createdAtMs ?? -Infinity) >= atMs;
}

const hasFormerName = ({ value }: Fact): boolean =>
  typeof value === 'object' && value !== null && 'formerly' in value;

function refOf(name: string): InstanceRef {
  const slash = name.indexOf('/');
  return { project: name.slice(0, slash), name: name.slice(slash + 1) };
}

/** A move can change the time of creation, but keeps the UUID. */
const isSameInstance = (a: StayFact, b: StayFact): boolean =>
  a.createdAtMs === b.createdAtMs || (a.uuid !== undefined && a.uuid === b.uuid);

function followNames(stays: readonly Omit<Stay, 'member'>[]): Stays['identify'] {
  const renames = stays.flatMap(({ instance: { project, name, formerly } }) =>
    formerly ? { ...formerly, to: { project, name } } : [],
  );
  const configured = stays
    .filter(({ instance }) => instance.createdAtMs !== null)
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const deletions = [...Map.groupBy(configured, ({ instance }) => instanceName(instance))].flatMap(
    ([name, own]) =>
      own.flatMap(({ instance, fromMs, toMs }, index) => {
        const next = own[index + 1];
        if (next === undefined || isSameInstance(instance, next.instance)) return [];
        const isRenamed = renames.some(
          (each) => instanceName(each) === name && each.atMs >= fromMs && each.atMs <= next.fromMs,
        );
        return isRenamed ? [] : { ...refOf(name), atMs: toMs, to: null };
      }),
  );
  const ends = Map.groupBy(
    [...renames, ...deletions].toSorted((a, b) => a.atMs - b.atMs),
    instanceName,
  );
  const identify: Stays['identify'] = ({ project, name }, atMs) => {
    const key = instanceName({ project, name });
    const end = ends.get(key)?.find((each) => each.atMs > atMs);
    if (end?.to) return identify(end.to, end.atMs);
    return { key: end === undefined ? key : `${key}\n${end.atMs}`, ref: { project, name } };
  };
  return identify;
}

/** The `type` of a custom volume, which is followed like a stopped instance. */
export const VOLUME = 'custom';

function volumeStayOf(volume: Volume): Pick<Stay, 'member' | 'instance'> {
  const unknown = { status: 'Stopped', ephemeral: false, createdAtMs: null, lastUsedAtMs: null };
  const instance = { ...volumeRefOf(volume), type: VOLUME, ...unknown, placement: { rootPool: volume.pool } };
  return { member: volume.member, instance };
}

/** Without `member`, reads the instances of all members. */
export async function readStays(
  store: HistoryStore,
  query: Period & {
    cluster: string;
    member: string | undefined;
    signal?: AbortSignal | undefined;
    withVolumes?: boolean;
  },
  unreadable: UnreadableRow[],
): Promise<Stays> {
  const { cluster, fromMs, toMs, member } = query;
  const range = { cluster, fromMs, toMs };
  const [renames, allNames] = await Promise.all([readRenames(store, range), readMemberNames(store, range)]);
  const lastMember: Stays['lastMember'] = (name, period) =>
    renames.length === 0 ? name : followName(renames, name, period, toMs - 1);
  // The loop also visits the names that it adds.
  const names = new Set(member === undefined ? allNames : [member]);
  for (const name of names) for (const { before, after } of renames) if (after === name) names.add(before);

  const found: Stay[] = [];
  const collect = async (
    kind: string,
    parse: (fact: Fact) => Pick<Stay, 'member' | 'instance'> | undefined,
  ) => {
    const open = new Map<string, Stay>();
    for await (const facts of weeklyFacts(store, cluster, [kind], query))
      for (const fact of facts) {
        const previous = open.get(fact.name);
        if (previous !== undefined) previous.toMs = fact.fromMs;
        open.delete(fact.name);
        const parsed = fact.value === null ? undefined : parse(fact);
        if (parsed === undefined) continue;
        const stay = { fromMs: Math.max(fact.fromMs, fromMs), toMs, ...parsed };
        open.set(fact.name, stay);
        found.push(stay);
      }
  };
  // One member at a time, so that other requests to the store are served in between.
  for (const name of names)
    await collect(instanceKind(name), (fact) => {
      const instance = readRow(StayFact, fact, unreadable);
      return instance && { member: name, instance };
    });
  const volumesAtEnd = query.withVolumes ? await unwrap(store.at(cluster, ['volume'], toMs - 1)) : [];
  if (query.withVolumes)
    await collect('volume', (fact) => {
      const volume = readRow(VolumeFact, fact, unreadable);
      return volume && 'name' in volume ? volumeStayOf(volume) : undefined;
    });
  const everywhereAt = (atMs: number) => unwrap(store.at(cluster, allNames.map(instanceKind), atMs));
  const [atStart, atEnd] = [await everywhereAt(fromMs), await everywhereAt(toMs - 1)];
  // An instance that has left can have a new name, or a successor, on another member.
  const left = new Set(found.flatMap((stay) => (stay.toMs < toMs ? instanceName(stay.instance) : [])));
  const final = atEnd
    .filter((fact) => hasFormerName(fact) || left.has(fact.name))
    .flatMap((fact) => readRow(StayFact, fact, []) ?? []);
  const identify = followNames([...found, ...final.map((instance) => ({ fromMs: toMs, toMs, instance }))]);
  const stays = found
    .flatMap((stay) => {
      const last = lastMember(stay.member, stay);
      return last === null || (member ?? last) !== last ? [] : { ...stay, member: last };
    })
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const existing = new Set(atEnd.map(({ name }) => name));
  const earlier = new Set(atStart.map(({ name }) => identify(refOf(name), fromMs).key));
  return {
    byInstance: Map.groupBy(stays, (stay) => identify(stay.instance, stay.fromMs).key),
    memberNames: member === undefined ? undefined : [...names],
    lastMember,
    identify,
    deniedPools: volumesAtEnd.flatMap(({ name }) => (name.includes('/') ? [] : name)),
    exists: (key) => existing.has(key),
    existed: (key) => earlier.has(key),
  };
}

/** Returns the optional fields for an instance whose last stay on a member or a pool is `last`. */
export function goneOf(
  stays: Stays,
  key: string,
  last: Stay | undefined,
  atMs: number,
): { gone?: 'moved' | 'deleted'; existedAtMs?: number } {
  if (last !== undefined && last.toMs > atMs) return {};
  if (stays.exists(key)) return { gone: 'moved' };
  return { gone: 'deleted', ...(last && { existedAtMs: last.toMs - 1 }) };
}
