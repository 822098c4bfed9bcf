/** Finds the names that an instance had in a range, so that its history continues through a rename. */

import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { Fact } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { readRow } from '../stored/read.ts';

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
