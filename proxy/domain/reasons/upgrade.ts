/** Health rules that report a rolling upgrade once for the whole cluster instead of once per member. */
import { formatDuration } from '../duration.ts';
import { isFresh } from '../freshness.ts';
import type { ClusterSnapshot, Member, Since } from '../../wire/snapshot.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../reachability.ts';
import { type Upgrade, upgradeOf } from '../upgrade.ts';
import type { Reason } from '../../wire/verdict.ts';
import { type VerdictRule, createReason } from './situation.ts';
import { singularOrPlural, earliestSince, namesOf, namesWithBe } from './phrases.ts';
import { HOUR_MS } from '../time.ts';

/**
 * At the end of an upgrade, the last member restarts within seconds. An outage that exceeds this limit has
 * another cause.
 */
const LAST_RESTART_MS = 10 * 60_000;

const statusSince = (member: Member): Since => member.statusSince;
const probeSince = (member: Member): Since => member.probe.since;

export const upgrading: VerdictRule = ({ snapshot, nowMs }) => {
  const upgrade = upgradeOf(snapshot);
  if (upgrade === null || !isMemberListCurrent(snapshot, nowMs) || isDatabaseFailing(snapshot, nowMs))
    return [];
  const text = `Upgrade in progress: ${progressOf(upgrade)}.`;
  const blocked = snapshot.members.filter(({ status }) => status === 'Blocked');
  const reasons = [
    createReason('blocked', 'degraded', snapshot.members, text, earliestSince(blocked, statusSince)),
  ];
  const { waiting, left } = upgrade;
  const since = earliestSince(
    waiting.filter(({ probe }) => probe.state === 'silent'),
    probeSince,
  );
  if (since === undefined || left.length === 0 || nowMs - since.atMs < HOUR_MS) return reasons;
  const long = `${namesOf(waiting)} ${singularOrPlural(waiting, 'has', 'have')} been waiting for ${formatDuration(nowMs - since.atMs)}`;
  const until = `${singularOrPlural(waiting, 'it', 'they')} will not respond until ${namesOf(left)} ${singularOrPlural(left, 'is', 'are')} upgraded`;
  return [...reasons, createReason('blocked', 'degraded', waiting, `${long}: ${until}.`, since)];
};

function progressOf({ waiting, left }: Upgrade): string {
  const todo = 'still to be upgraded';
  if (waiting.length === 0)
    return left.length === 0 ? 'the members run different versions' : `${namesWithBe(left)} ${todo}`;
  const done = `${namesOf(waiting)} ${singularOrPlural(waiting, 'runs', 'run')} the newer version`;
  if (left.length === 0) return done;
  const waits = `${singularOrPlural(waiting, 'waits', 'wait')} for ${namesOf(left)}`;
  return `${done} and ${waits}, ${singularOrPlural(left, 'which is', 'which are')} ${todo}`;
}

/**
 * Detects the brief outage at the end of an upgrade, when all members wait for the last one to restart.
 * Returns null if the outage has another cause.
 */
export function lastRestart(
  snapshot: ClusterSnapshot,
  lastResponseMs: number | null,
  nowMs: number,
): Reason | null {
  const upgrade = upgradeOf(snapshot);
  if (upgrade === null || lastResponseMs === null || nowMs - lastResponseMs > LAST_RESTART_MS) return null;
  const { waiting, left } = upgrade;
  if (waiting.length === 0 || left.length > 1) return null;
  const last = left.length === 0 ? 'the last one' : `${namesOf(left)}, the last one,`;
  const text = `Upgrade in progress: no member responds until ${last} has been restarted.`;
  // The level stays degraded as long as the member list is fresh.
  const level = isFresh(snapshot.parts.members, snapshot, nowMs) ? 'degraded' : 'unknown';
  return createReason('blocked', level, left, text, lastResponseMs);
}
