/** Remembers what the instances used a while ago, so that a problem can name the one that grew. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { UNKNOWN } from '#core/domain/instances/instance.ts';
import type { InstanceUse, UsesOf } from '#core/domain/resources/named-user.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type InstanceUsageState, WITH_PROCESSES } from './instance-usage.ts';

type Field = 'memoryBytes' | 'sizeBytes';

/** Growth is measured over one to two of these, or since Rollcall started. Disks fill more slowly than memory. */
const PERIODS_MS: Readonly<Record<Field, number>> = { memoryBytes: HOUR_MS, sizeBytes: 12 * HOUR_MS };

/** `name` is qualified, and a null `amount` is unknown. A metrics certificate can see instances that are not listed. */
type User = { name: string; amount: number | null; instance: MonitoredInstance | undefined };
/** By qualified name, and by UUID. */
type Amounts = Map<string, { amount: number | null; uuid: string | undefined }>;
type Baseline = { atMs: number; amounts: Amounts; vitals: MemberMetrics };
type Baselines = { older: Baseline; newer: Baseline; readAtMs: number };

export type GrowthSources = {
  usage: Pick<InstanceUsageState, 'readings' | 'stopped' | 'counters'>;
  listed: () => readonly MonitoredInstance[] | null;
};

const usedOf = (vitals: MemberMetrics, { kind, name }: ProblemSubject): number | undefined =>
  kind === 'pool'
    ? poolSpacesOf(vitals).find((pool) => pool.name === name)?.usedBytes
    : (vitals.memory?.usedBytes ?? undefined);

const uuidKey = (uuid: string): string => `uuid:${uuid}`;

function amountsOf(users: readonly User[]): Amounts {
  const amounts: Amounts = new Map();
  for (const { name, amount, instance } of users) {
    const entry = { amount, uuid: instance?.uuid };
    amounts.set(name, entry);
    if (entry.uuid !== undefined) amounts.set(uuidKey(entry.uuid), entry);
  }
  return amounts;
}

/** Follows a rename. The name comes before the UUID, because an imported backup can share that with its original. */
function entryOf({ amounts, atMs }: Baseline, { name, instance }: User): ReturnType<Amounts['get']> {
  const { uuid, formerly } = instance ?? {};
  const named = amounts.get(formerly && formerly.atMs > atMs ? qualifiedName(formerly) : name);
  if (uuid === undefined || named?.uuid === uuid) return named;
  return amounts.get(uuidKey(uuid)) ?? (named?.uuid === undefined ? named : undefined);
}

/** Returns what an instance used at a baseline, or null if that is unknown. `all` are those of every member. */
function earlierUseOf(
  user: User,
  subject: ProblemSubject,
  own: Baseline,
  all: readonly Baseline[],
): { amount: number | null; atMs: number } {
  for (const baseline of [own, ...all]) {
    const entry = entryOf(baseline, user);
    if (entry === undefined) continue;
    // An instance keeps its place in a shared pool when it moves. On a member, it adds all that it uses.
    return baseline === own || subject.member === null
      ? { amount: entry.amount, atMs: baseline.atMs }
      : { amount: 0, atMs: own.atMs };
  }
  const beganAtMs = subject.kind === 'pool' ? user.instance?.createdAtMs : user.instance?.lastUsedAtMs;
  const isNew = typeof beganAtMs === 'number' && beganAtMs > own.atMs;
  return { amount: isNew ? 0 : null, atMs: own.atMs };
}

/** Call the returned function with the members of every snapshot. */
export function trackGrowth({
  usage,
  listed,
}: GrowthSources): (members: readonly Member[], nowMs: number) => UsesOf {
  const baselines: Record<Field, Map<string, Baselines>> = { memoryBytes: new Map(), sizeBytes: new Map() };

  function usersOn(member: string, field: Field, nowMs: number): User[] {
    const users = new Map<string, User>();
    for (const instance of listed() ?? []) {
      const { location, status } = instance;
      if (location !== member) continue;
      const name = qualifiedName(instance);
      if (field === 'sizeBytes' || WITH_PROCESSES.has(status) || status === UNKNOWN)
        users.set(name, { name, amount: null, instance });
    }
    for (const each of [...usage.readings([member], nowMs), ...usage.stopped([member], nowMs)]) {
      const [name, amount] = [qualifiedName(each), each[field] ?? null];
      if (amount !== null) users.set(name, { name, amount, instance: users.get(name)?.instance });
    }
    return [...users.values()];
  }

  function observe({ server_name: member, vitals }: Member, field: Field, nowMs: number): void {
    const [readAtMs, known] = [usage.counters(member, nowMs)?.atMs, baselines[field].get(member)];
    if (readAtMs === undefined || readAtMs === known?.readAtMs) return;
    const users = usersOn(member, field, nowMs);
    const current = { atMs: readAtMs, amounts: amountsOf(users), vitals };
    const { older, newer } = known ?? { older: current, newer: current };
    // A size is first known some time after the instance is listed, which is no growth.
    for (const baseline of [older, newer])
      for (const user of users) {
        const entry = entryOf(baseline, user);
        if (entry?.amount === null) entry.amount = user.amount;
      }
    const isDue = readAtMs - newer.atMs >= PERIODS_MS[field];
    baselines[field].set(member, { older: isDue ? newer : older, newer: isDue ? current : newer, readAtMs });
  }

  function usesOf(subject: ProblemSubject, members: readonly Member[], nowMs: number): ReturnType<UsesOf> {
    const field = subject.kind === 'pool' ? 'sizeBytes' : 'memoryBytes';
    const hosts = members.flatMap(({ server_name: name, vitals }) => {
      const known = baselines[field].get(name);
      const isRead = (subject.member ?? name) === name && usage.counters(name, nowMs) !== undefined;
      return isRead && known ? { name, vitals, ...known } : [];
    });
    const reporter = hosts.find(({ vitals }) => usedOf(vitals, subject) !== undefined);
    // Only the list tells which instances are in a pool.
    if (reporter === undefined || (subject.kind === 'pool' && listed() === null)) return null;
    const all = [...baselines[field].values()].map(({ older }) => older);
    const instances: InstanceUse[] = [];
    const unmeasured: string[] = [];
    for (const member of subject.member === null
      ? members.map((each) => each.server_name)
      : [subject.member]) {
      const host = hosts.find(({ name }) => name === member);
      for (const user of usersOn(member, field, nowMs)) {
        const { name, amount, instance } = user;
        if (subject.kind === 'pool' && instance?.placement?.rootPool !== subject.name) {
          if (instance !== undefined && instance.placement === undefined) unmeasured.push(name);
        } else if (amount === null || host === undefined) unmeasured.push(name);
        else {
          const earlier = earlierUseOf(user, subject, host.older, all);
          const growth = earlier.amount === null ? undefined : amount - earlier.amount;
          instances.push({ name, amount, growth, atMs: host.readAtMs, overMs: host.readAtMs - earlier.atMs });
        }
      }
    }
    const [amount = 0, before] = [usedOf(reporter.vitals, subject), usedOf(reporter.older.vitals, subject)];
    return {
      whole: { amount, growth: before === undefined ? undefined : amount - before },
      instances,
      unmeasured,
    };
  }

  return (members, nowMs) => {
    const names = new Set(members.map(({ server_name }) => server_name));
    for (const field of ['memoryBytes', 'sizeBytes'] as const) {
      for (const name of baselines[field].keys()) if (!names.has(name)) baselines[field].delete(name);
      for (const member of members) observe(member, field, nowMs);
    }
    return (subject) => usesOf(subject, members, nowMs);
  };
}
