/** Finds the names that an instance had in a range, so that its history continues through a rename. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { instanceKind, instanceName } from '../facts.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { readRow } from '../stored/read.ts';
import { readMemberNames } from './member-names.ts';
import { unwrap } from './store-reads.ts';

/** `facts` are the instance's records under this name. */
export type NamedPeriod = { ref: InstanceRef; fromMs: number; toMs: number; facts: Fact[] };

/** Returns consecutive periods that cover the range, newest first. */
export async function namedPeriods(
  ref: InstanceRef,
  { fromMs, toMs }: { fromMs: number; toMs: number },
  readFacts: (ref: InstanceRef, fromMs: number, toMs: number) => Promise<Fact[]>,
): Promise<NamedPeriod[]> {
  const facts = await readFacts(ref, fromMs, toMs);
  const formerly = facts
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .flatMap((fact) => (fact.value === null ? [] : (readRow(InstanceFact, fact, []) ?? [])))
    .at(-1)?.formerly;
  if (formerly === undefined || formerly.atMs <= fromMs || formerly.atMs >= toMs)
    return [{ ref, fromMs, toMs, facts }];
  const { atMs, ...former } = formerly;
  return [
    { ref, fromMs: atMs, toMs, facts },
    ...(await namedPeriods(former, { fromMs, toMs: atMs }, readFacts)),
  ];
}

/** Returns the periods of each instance in turn. Call within `catchStoreErrors`. */
export async function readInstanceNames(
  store: Pick<HistoryStore, 'changes' | 'at' | 'over'>,
  range: { cluster: string; fromMs: number; toMs: number },
  instances: readonly InstanceRef[],
): Promise<(NamedPeriod & { instance: InstanceRef; hasRecords: boolean })[]> {
  if (instances.length === 0) return [];
  const kinds = (await readMemberNames(store, range)).map(instanceKind);
  const readFacts = (ref: InstanceRef, fromMs: number, toMs: number): Promise<Fact[]> =>
    unwrap(store.over(range.cluster, kinds, fromMs, toMs, instanceName(ref)));
  const periods = [];
  for (const instance of instances)
    for (const { ref, fromMs, toMs, facts } of await namedPeriods(instance, range, readFacts))
      periods.push({ instance, ref, fromMs, toMs, facts, hasRecords: facts.length > 0 });
  return periods;
}

/** Returns a function that finds the name at the end of the range for an instance that had `ref` at `atMs`. */
export async function readLastNames(
  store: Pick<HistoryStore, 'changes' | 'at' | 'over'>,
  range: { cluster: string; fromMs: number; toMs: number },
): Promise<(ref: InstanceRef, atMs: number) => InstanceRef> {
  const kinds = (await readMemberNames(store, range)).map(instanceKind);
  const renamed = (await unwrap(store.at(range.cluster, kinds, range.toMs - 1)))
    // Few instances have an earlier name, so the others are not parsed.
    .filter(({ value }) => typeof value === 'object' && value !== null && 'formerly' in value)
    .flatMap((fact) => readRow(InstanceFact, fact, []) ?? [])
    .filter(({ formerly }) => formerly !== undefined && formerly.atMs > range.fromMs);
  const periods = Map.groupBy(await readInstanceNames(store, range, renamed), ({ ref }) => instanceName(ref));
  return (ref, atMs) =>
    periods
      .get(instanceName(ref))
      ?.find(({ fromMs, toMs }) => fromMs <= Math.max(atMs, range.fromMs) && atMs < toMs)?.instance ?? ref;
}
