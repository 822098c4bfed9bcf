/**
 * Determines whether the cluster and its database are responding. The verdict rules build on these checks.
 */

import type { ClusterSnapshot, FailureKind } from '#core/wire/snapshot.ts';
import { isFresh, isProbeFresh } from '../freshness.ts';
import { isStandalone } from '../members/standalone.ts';

/**
 * Whether any recent request to the cluster succeeded, including `GET /1.0`, which does not need the
 * database.
 */
export const anyServerResponds = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  [snapshot.parts.server, snapshot.parts.members].some(
    (part) => part.status === 'ok' && isFresh(part, snapshot, nowMs),
  ) ||
  snapshot.members.some(({ probe }) => probe.state === 'answering' && isProbeFresh(probe, snapshot, nowMs));

/**
 * The member list is current if it was read within three poll intervals and at least one server still
 * responds.
 */
export const isMemberListCurrent = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  isFresh(snapshot.parts.members, snapshot, nowMs) && anyServerResponds(snapshot, nowMs);

/**
 * If the member list request fails with one of these errors while `GET /1.0` succeeds, the database is the
 * likely cause.
 */
const DATABASE_FAILURES: ReadonlySet<FailureKind> = new Set([
  'blocked',
  'timeout',
  'lxd-error',
  'stale-view',
]);

/** Whether member list requests fail while `GET /1.0`, which does not need the database, still succeeds. */
export function isDatabaseFailing(snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { status, failure } = snapshot.parts.members;
  if (status !== 'failed' || failure === null || !DATABASE_FAILURES.has(failure.kind)) return false;
  return !isStandalone(snapshot) && anyServerResponds(snapshot, nowMs);
}
