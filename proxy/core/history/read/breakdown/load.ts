/** Finds the busiest member of each step. Call within `catchStoreErrors`. */

import { HostFact } from '#core/history/stored/member.ts';
import { readRow } from '#core/history/stored/read.ts';
import type { UsageBreakdown } from '#core/wire/breakdown.ts';
import { unwrap } from '../store-reads.ts';
import { filled, rounded } from './axis.ts';
import type { BreakdownDeps, BreakdownSources } from './sources.ts';

/** Returns the last known number of CPUs of these members. `hosts` lacks those that were removed during the range. */
async function readCpus(
  { store, cluster, unreadable }: BreakdownDeps,
  { steps, atMs }: BreakdownSources,
  hosts: ReadonlyMap<string, HostFact>,
  members: readonly string[],
): Promise<Map<string, number | null>> {
  const cpus = new Map(members.map((member) => [member, hosts.get(member)?.cpuThreads ?? null]));
  const unknown = members.filter((member) => cpus.get(member) === null);
  if (unknown.length === 0) return cpus;
  for (const fact of await unwrap(store.over(cluster, ['host'], steps.fromMs, atMs + 1, unknown))) {
    const count = fact.value === null ? null : readRow(HostFact, fact, unreadable)?.cpuThreads;
    if (count) cpus.set(fact.name, count);
  }
  return cpus;
}

/** `hosts` are the records at the end of the range. Loads are compared per CPU, unless a member's are unknown. */
export async function readHighestLoad(
  deps: BreakdownDeps,
  sources: BreakdownSources,
  hosts: ReadonlyMap<string, HostFact>,
): Promise<UsageBreakdown['load']> {
  const { steps } = sources;
  const loads = sources.metricByMember('load1');
  const cpus = await readCpus(deps, sources, hosts, [...loads.keys()]);
  const hasCpus = [...cpus.values()].every(Boolean);
  const [values, shares] = [filled<number | null>(steps, null), filled<number | null>(steps, null)];
  const members = filled<string | null>(steps, null);
  for (const [member, column] of loads) {
    const count = (hasCpus && cpus.get(member)) || 1;
    for (const [step, load] of column.entries())
      if (load !== null && load / count > (shares[step] ?? -1))
        [values[step], shares[step], members[step]] = [load, load / count, member];
  }
  return { values: rounded(values, 2), ...(hasCpus && { shares: rounded(shares, 4) }), members };
}
