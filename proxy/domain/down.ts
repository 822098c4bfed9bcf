/** Which members are down, as far as that can be told from here: one that does not answer us alone may be well. Pure. */
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { everyoneOffline } from './quorum.ts';
import { somebodyAnswers } from './reachability.ts';
import { MINUTE_MS } from './time.ts';
import { lxdWord, ourWord, shapeOf } from './witness.ts';

/** Where LXD has no word of its own, because its list is old or the member is in maintenance, our probe has the only one. */
export function isDown(member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { shape } = lxdWord(member, snapshot, nowMs);
  const ours = ourWord(member.probe, snapshot, nowMs).state;
  if (ours === 'answering' || (shape === 'evacuated' && isDownForMaintenance(member))) return false;
  if (shape === 'offline' && !everyoneOffline(snapshot.members)) return true;
  return ours === 'silent' && shape !== 'online' && shape !== 'attention' && somebodyAnswers(snapshot, nowMs);
}

/** LXD calls a member Offline seconds after it was gone, or later where `cluster.offline_threshold` says so. */
const NOTICED_WITHIN_MS = 10 * MINUTE_MS;

/** When a member that is down was last up, ms UTC; null: nobody saw it go. Its silence counts unless it had another cause before. */
export function lastUpMs({ status, statusSince, probe }: Member): number | null {
  const noticedMs = shapeOf(status) === 'offline' ? statusSince.atMs - probe.since.atMs : 0;
  const isBySilence = probe.state === 'silent' && noticedMs >= 0 && noticedMs < NOTICED_WITHIN_MS;
  const { atMs, witnessed } = isBySilence ? probe.since : statusSince;
  return witnessed ? atMs - 1 : null;
}
