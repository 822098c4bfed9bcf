/**
 * Runs a scripted incident on a three-member cluster, and records each fault and when the cluster reported
 * it.
 */

import { isReliable, statusIn, type LxdObserver, type MemberListSample } from '../system/lxd-observer.ts';
import type { TestCluster } from './cluster.ts';

/**
 * An event observed independently of Rollcall, at `atMs` (ms UTC). A `daemon` event is timed at the signal,
 * or when the daemon accepts connections again. `status` and `leader` events are timed when the member list
 * first shows them.
 */
export type IncidentEvent =
  | { atMs: number; kind: 'daemon'; member: string; word: 'silent' | 'answering' }
  | { atMs: number; kind: 'status'; member: string; word: string }
  | { atMs: number; kind: 'leader'; member: string; word: 'leads' };

export type IncidentOptions = {
  cluster: TestCluster;
  truth: LxdObserver;
  /** Awaited before each recovery or new fault. By default, a fault lasts only until it is detected. */
  linger?: () => Promise<unknown>;
};

/**
 * A follower freezes and resumes. The leader crashes and restarts. Another member is evacuated and restored, and
 * one is stopped and started. All members start and end Online. Takes about 90 s plus seven calls of `linger`.
 */
export async function playIncident({ cluster, truth, linger }: IncidentOptions): Promise<IncidentEvent[]> {
  const events: IncidentEvent[] = [];
  const record = (event: IncidentEvent): number => {
    events.push(event);
    return event.atMs;
  };
  const waitForList = (
    what: string,
    sinceMs: number,
    condition: (word: MemberListSample) => boolean,
  ): Promise<MemberListSample> => truth.until(condition, { what, sinceMs });

  /** Take the timestamp before sending the signal, so that no effect can precede it. */
  const silence = async (member: string, how: 'freeze' | 'kill' | 'stop'): Promise<number> => {
    const atMs = Date.now();
    await cluster[how](member);
    return record({ atMs, kind: 'daemon', member, word: 'silent' });
  };
  const recover = async (member: string, how: 'thaw' | 'start'): Promise<number> => {
    await linger?.();
    await cluster[how](member);
    return record({ atMs: Date.now(), kind: 'daemon', member, word: 'answering' });
  };
  const becomes = async (member: string, status: string, sinceMs: number): Promise<void> => {
    const gone = status === 'Offline' ? member : '';
    const right = (word: MemberListSample): boolean =>
      isReliable(word, gone) && statusIn(word, member) === status;
    const { atMs } = await waitForList(`${member} is ${status}`, sinceMs, right);
    record({ atMs, kind: 'status', member, word: status });
  };
  const others = async (...not: string[]): Promise<string[]> => {
    const leader = await cluster.leader();
    return cluster.memberNames.filter((name) => name !== leader && !not.includes(name));
  };

  const [hangs = ''] = await others();
  await becomes(hangs, 'Offline', await silence(hangs, 'freeze'));
  await becomes(hangs, 'Online', await recover(hangs, 'thaw'));

  await linger?.();
  const leader = await cluster.leader();
  const killedAtMs = await silence(leader, 'kill');
  const next = await waitForList('a list with another leader', killedAtMs, (word) =>
    isReliable(word, leader),
  );
  const heir = next.list.find(({ roles }) => roles.includes('database-leader'))?.server_name ?? '';
  record({ atMs: next.atMs, kind: 'leader', member: heir, word: 'leads' });
  await becomes(leader, 'Offline', killedAtMs);
  await becomes(leader, 'Online', await recover(leader, 'start'));

  await linger?.();
  const [leaves = ''] = await others(leader);
  const evacuatedAtMs = Date.now();
  await cluster.evacuate(leaves);
  await becomes(leaves, 'Evacuated', evacuatedAtMs);

  await linger?.();
  const restoredAtMs = Date.now();
  await cluster.restore(leaves);
  await becomes(leaves, 'Online', restoredAtMs);

  await linger?.();
  const [falls = ''] = await others();
  await becomes(falls, 'Offline', await silence(falls, 'stop'));
  await becomes(falls, 'Online', await recover(falls, 'start'));
  return events;
}

/** For example: `18:03:12.481 lxd-2 Offline`. */
export function describeIncidentEvent({ atMs, member, word }: IncidentEvent): string {
  return `${new Date(atMs).toISOString().slice(11, 23)} ${member} ${word}`;
}
