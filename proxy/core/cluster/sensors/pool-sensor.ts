/** Reports the pools that cannot be read on members that respond. */

import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { poolUserParams } from '#core/domain/resources/pool-users.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { UnreadPool } from '../state/unread-pools.ts';
import { type ReadableSince, trackReadable } from './readable.ts';
import type { Sensor } from './sensor.ts';

/**
 * The time without a reading. Slow storage is read only about once a minute, so the requests must also have been
 * failing for half of it.
 */
const DELAY_MS = 2 * MINUTE_MS;

type Details = Pick<MemberDetails, 'unreadPools' | 'detail' | 'instances'>;
type Failing = UnreadPool & { name: string; member: Member; isDue: boolean };

/** An unavailable pool has a problem of its own. */
const isUnavailable = ({ unavailable = [] }: Member, pool: string | null): boolean =>
  unavailable.some(({ kind, name }) => kind === 'pool' && name === pool);

function failingPools(snapshot: ClusterSnapshot, readableSince: ReadableSince, details: Details): Failing[] {
  const { members, observedAtMs: nowMs } = snapshot;
  return members.flatMap((member) => {
    const fromMs = readableSince.get(member.server_name);
    if (fromMs === undefined) return [];
    return Object.entries(details.unreadPools(member.url))
      .filter(([name]) => !isUnavailable(member, name))
      .map(([name, unread]) => {
        const sinceMs = Math.max(unread.sinceMs, fromMs);
        const readAtMs = Math.max(unread.last?.atMs ?? sinceMs, fromMs);
        const isDue = nowMs - readAtMs >= DELAY_MS && nowMs - sinceMs >= DELAY_MS / 2;
        return { ...unread, sinceMs, name, member, isDue };
      });
  });
}

export function createPoolSensor(details: Details): Sensor {
  const readable = trackReadable();

  const poolOn = ({ server_name }: Member, pool: string | null) =>
    details.detail(server_name)?.pools.value?.find(({ name }) => name === pool);

  const symptomOf = (first: Failing, all: readonly Failing[], isShared: boolean): Symptom => {
    const { name, member, failure, sinceMs } = first;
    const members = all.map((each) => each.member.server_name);
    const affected = details.instances.list()?.filter(({ location }) => members.includes(location));
    return {
      subject: { kind: 'pool', name, member: isShared ? null : member.server_name },
      level: 'degraded',
      members,
      params: {
        ...(!isShared && { id: member.server_name }),
        driver: poolOn(member, name)?.pool?.driver ?? null,
        ...(failure.kind !== 'timeout' && { error: failure.message }),
        ...poolUserParams(affected ?? null, [name]),
      },
      // It failed at some time after the last reading.
      since: { atMs: sinceMs, witnessed: false },
      isConfirmed: all.some(({ isDue }) => isDue),
    };
  };

  return (snapshot) => {
    const readableSince = readable(snapshot);
    const failing = failingPools(snapshot, readableSince, details).toSorted((a, b) => a.sinceMs - b.sinceMs);
    return {
      symptoms: [...Map.groupBy(failing, ({ name }) => name).values()].flatMap((all) => {
        const [first] = all;
        if (first === undefined || poolOn(first.member, first.name)?.remote !== true)
          return all.map((each) => symptomOf(each, [each], false));
        // A stable order keeps the record unchanged.
        const byName = all.toSorted((a, b) => a.member.server_name.localeCompare(b.member.server_name));
        return symptomOf(first, byName, true);
      }),
      recovery({ subject: { name }, members: names = [] }) {
        const members = snapshot.members.filter(({ server_name }) => names.includes(server_name));
        const hasRead = (member: Member): boolean =>
          (member.vitals.poolsAtMs ?? 0) >= snapshot.watchedSinceMs &&
          !Object.hasOwn(details.unreadPools(member.url), name ?? '');
        if (members.some((each) => isUnavailable(each, name))) return { outcome: 'superseded' };
        const read = members.filter(hasRead);
        if (read.some(({ vitals }) => poolSpacesOf(vitals).some((pool) => pool.name === name)))
          return RECOVERED;
        return read.length === members.length ? { outcome: 'removed' } : 'unobserved';
      },
    };
  };
}
