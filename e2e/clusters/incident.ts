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
  | { atMs: number; kind: 'leader'; member: string; word: 'leads' }
  | { atMs: number; kind: 'rollcall'; member: null; word: 'stopped' | 'killed' | 'started' };

/** Controls the Rollcall under test. `noticed` resolves when its live state reflects the event. */
export type ProxyControl = {
  stop(): Promise<unknown>;
  kill(): Promise<unknown>;
  start(): Promise<unknown>;
  noticed(event: IncidentEvent): Promise<unknown>;
};

export type IncidentOptions = {
  cluster: TestCluster;
  truth: LxdObserver;
  /** Null if Rollcall is managed externally. */
  watch: ProxyControl | null;
  /** Awaited before each recovery or new fault. By default, a fault lasts only until it is detected. */
  linger?: () => Promise<unknown>;
  tell?: (event: IncidentEvent) => void;
};

/**
 * A follower freezes and resumes. The leader crashes and restarts. Another member is evacuated, then restored
 * while Rollcall is stopped. Rollcall crashes, and a member stops before Rollcall restarts. All members start
 * and end Online. Takes about 90 s plus ten calls of `linger`.
 */
export async function playIncident({
  cluster,
  truth,
  watch,
  linger,
  tell,
}: IncidentOptions): Promise<IncidentEvent[]> {
  const events: IncidentEvent[] = [];
  let missed: IncidentEvent[] = [];
  let watching = watch !== null;
  const record = async (event: IncidentEvent): Promise<number> => {
    events.push(event);
    tell?.(event);
    if (watching) await watch?.noticed(event);
    else missed.push(event);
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
    await record({ atMs, kind: 'status', member, word: status });
  };
  const others = async (...not: string[]): Promise<string[]> => {
    const leader = await cluster.leader();
    return cluster.memberNames.filter((name) => name !== leader && !not.includes(name));
  };
  const end = async (word: 'stopped' | 'killed'): Promise<void> => {
    if (watch === null) return;
    // Rollcall counts as running until its process exits.
    const atMs = Date.now();
    watching = false;
    await (word === 'stopped' ? watch.stop() : watch.kill());
    await record({ atMs, kind: 'rollcall', member: null, word });
  };
  const begin = async (): Promise<void> => {
    if (watch === null) return;
    await watch.start();
    watching = true;
    await record({ atMs: Date.now(), kind: 'rollcall', member: null, word: 'started' });
    for (const event of missed) await watch.noticed(event);
    missed = [];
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
  await record({ atMs: next.atMs, kind: 'leader', member: heir, word: 'leads' });
  await becomes(leader, 'Offline', killedAtMs);
  await becomes(leader, 'Online', await recover(leader, 'start'));

  await linger?.();
  const [leaves = ''] = await others(leader);
  const evacuatedAtMs = Date.now();
  await cluster.evacuate(leaves);
  await becomes(leaves, 'Evacuated', evacuatedAtMs);

  await linger?.();
  await end('stopped');
  const restoredAtMs = Date.now();
  await cluster.restore(leaves);
  await becomes(leaves, 'Online', restoredAtMs);
  await linger?.();
  await begin();

  await linger?.();
  await end('killed');
  const [falls = ''] = await others();
  await becomes(falls, 'Offline', await silence(falls, 'stop'));
  await begin();
  await becomes(falls, 'Online', await recover(falls, 'start'));
  return events;
}

/** For example: `18:03:12.481 lxd-2 Offline`. */
export function describeIncidentEvent({ atMs, kind, member, word }: IncidentEvent): string {
  const subject = kind === 'rollcall' ? 'Rollcall' : member;
  return `${new Date(atMs).toISOString().slice(11, 23)} ${subject} ${word}`;
}
