/**
 * Recognises the answers that a server gives right after an election: HTTP 200, and members Offline that are up. They
 * were made from heartbeats that stopped with the old leader, and say nothing of who is up.
 */
import { everyoneOffline } from '../../domain/quorum.ts';
import { isLeader } from '../../domain/roles.ts';
import type { Failure, LxdMember, Member } from '../../wire/snapshot.ts';

/** Such views end with the new leader's first rounds of heartbeats, 3 to 6 s after the election; one that lasts is real. */
export const STALE_VIEW_LIMIT_MS = 30_000;
/** How long after a list that kept us waiting, or failed, a view may still be from before. */
export const UNSETTLED_MS = 20_000;

export type Circumstances = {
  /** Who gave the list, by its own name; null: not known (an address that is no member's). */
  answeringMember: string | null;
  /** The members of the last list that was believed, with our own probes of them. */
  before: readonly Member[];
  /** When that list was read, ms UTC; null: there was none. */
  listedAtMs: number | null;
  /** The list failed or kept us waiting within the last `UNSETTLED_MS`: there may have been an election. */
  unsettled: boolean;
};

/**
 * Why a list is not to be believed, or null.
 * Nobody who answers is Offline, and a leader that is up writes its own heartbeat first; so a list that calls the
 * answering member Offline, or everybody, or a leader that answers us, is from before. Not all of them go over the
 * threshold at once: just after an election, one member that answers us and has become Offline gives the view away.
 * A member that was away itself gives nothing away: it is Offline until its first heartbeat.
 */
export function staleView(listed: readonly LxdMember[], circumstances: Circumstances): Failure | null {
  const { answeringMember, before, listedAtMs, unsettled } = circumstances;
  const offline = listed.filter((member) => member.status === 'Offline');
  if (offline.length === 0) return null;
  const known = new Map(before.map((member) => [member.server_name, member]));
  const answersUs = ({ server_name }: LxdMember): boolean =>
    known.get(server_name)?.probe.state === 'answering';
  const stale = (who: string): Failure => ({
    kind: 'stale-view',
    message: `the list calls ${who} Offline: a view from before the last heartbeats`,
  });
  const wasThere = ({ server_name }: LxdMember): boolean => {
    const member = known.get(server_name);
    return member?.status !== 'Offline' && (member?.probe.since.atMs ?? 0) <= (listedAtMs ?? 0);
  };
  if (everyoneOffline(listed)) return stale('every member');
  const own = offline.find((member) => member.server_name === answeringMember && wasThere(member));
  if (own !== undefined) return stale(`${own.server_name}, which gave it,`);
  const leader = offline.find((member) => isLeader(member.roles) && answersUs(member));
  if (leader !== undefined) return stale(`the leader ${leader.server_name}, which is reachable,`);
  const fallen = offline.find((member) => answersUs(member) && wasThere(member));
  return unsettled && fallen !== undefined ? stale(`${fallen.server_name}, which is reachable,`) : null;
}
