/** Reads where instances were during a range, and follows them through renames. Call within `catchStoreErrors`. */

import * as z from 'zod/mini';
import { followName } from '#core/domain/members/renames.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import type { Fact, HistoryStore } from '#core/history/store.ts';
import { InstanceFact } from '#core/history/stored/instance.ts';
import { type UnreadableRow, readRow } from '#core/history/stored/read.ts';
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
  }),
  { placement: z.exactOptional(z.object({ rootPool: z.string() })) },
);
export type StayFact = z.infer<typeof StayFact>;

/** A period in which an instance did not change. `member` has the name that it has at the end of the range. */
export type Stay = Period & { member: string; instance: StayFact };

export type Stays = {
  /** By the last name of the instance, oldest first. */
  byInstance: Map<string, Stay[]>;
  /** Every name that the selected members had. Undefined if all are selected. */
  memberNames: string[] | undefined;
  /** Returns the last name of the member that had `name` in the period. */
  lastMember(name: string, period: Period): string | null;
  /** Returns the last name of the instance that had `ref` at `atMs`. */
  lastRef(ref: InstanceRef, atMs: number): InstanceRef;
  /** Whether any member has an instance with this last name at the end of the range. */
  exists(name: string): boolean;
  /** Whether any member had the instance with this last name at the start of the range. */
  existed(name: string): boolean;
};

/** Older records lack the placement, and then only a single pool is certain. */
export const rootPoolOf = ({ placement, pools }: StayFact): string | undefined =>
  placement?.rootPool ?? (pools?.length === 1 ? pools[0] : undefined);

const hasFormerName = ({ value }: Fact): boolean =>
  typeof value === 'object' && value !== null && 'formerly' in value;

function refOf(name: string): InstanceRef {
  const slash = name.indexOf('/');
  return { project: name.slice(0, slash), name: name.slice(slash + 1) };
}

function followRenames(instances: readonly StayFact[]): Stays['lastRef'] {
  const renames = Map.groupBy(
    instances
      .flatMap(({ project, name, formerly }) => (formerly ? { ...formerly, to: { project, name } } : []))
      .toSorted((a, b) => a.atMs - b.atMs),
    instanceName,
  );
  const lastRef: Stays['lastRef'] = (ref, atMs) => {
    const next = renames.get(instanceName(ref))?.find((rename) => rename.atMs > atMs);
    return next === undefined ? ref : lastRef(next.to, next.atMs);
  };
  return renames.size === 0 ? (ref) => ref : lastRef;
}

/** Without `member`, reads the instances of all members. */
export async function readStays(
  store: HistoryStore,
  query: Period & { cluster: string; member: string | undefined; signal: AbortSignal | undefined },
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
  // One member at a time, so that other requests to the store are served in between.
  for (const name of names) {
    const open = new Map<string, Stay>();
    for await (const facts of weeklyFacts(store, cluster, [instanceKind(name)], query))
      for (const fact of facts) {
        const previous = open.get(fact.name);
        if (previous !== undefined) previous.toMs = fact.fromMs;
        open.delete(fact.name);
        const instance = fact.value === null ? undefined : readRow(StayFact, fact, unreadable);
        if (instance === undefined) continue;
        const stay = { fromMs: Math.max(fact.fromMs, fromMs), toMs, member: name, instance };
        open.set(fact.name, stay);
        found.push(stay);
      }
  }
  const everywhereAt = (atMs: number) => unwrap(store.at(cluster, allNames.map(instanceKind), atMs));
  const [atStart, atEnd] = [await everywhereAt(fromMs), await everywhereAt(toMs - 1)];
  const lastRef = followRenames([
    ...found.map(({ instance }) => instance),
    ...atEnd.filter(hasFormerName).flatMap((fact) => readRow(StayFact, fact, []) ?? []),
  ]);
  const stays = found
    .flatMap((stay) => {
      const last = lastMember(stay.member, stay);
      return last === null || (member ?? last) !== last ? [] : { ...stay, member: last };
    })
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const existing = new Set(atEnd.map(({ name }) => name));
  const earlier = new Set(atStart.map(({ name }) => instanceName(lastRef(refOf(name), fromMs))));
  return {
    byInstance: Map.groupBy(stays, (stay) => instanceName(lastRef(stay.instance, stay.fromMs))),
    memberNames: member === undefined ? undefined : [...names],
    lastMember,
    lastRef,
    exists: (name) => existing.has(name),
    existed: (name) => earlier.has(name),
  };
}

/** Returns the optional field for an instance whose last stay on a member or a pool is `last`. */
export const goneOf = (
  stays: Stays,
  name: string,
  last: Stay | undefined,
  atMs: number,
): { gone?: 'moved' | 'deleted' } =>
  last !== undefined && last.toMs > atMs ? {} : { gone: stays.exists(name) ? 'moved' : 'deleted' };
