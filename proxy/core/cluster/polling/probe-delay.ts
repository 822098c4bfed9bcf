/**
 * Briefly delays a change in a member's probe state until the member list shows its cause, such as an
 * election, a lost quorum or the end of an upgrade.
 */

import { isInService } from '#core/domain/members/member-status.ts';
import type { Clock } from '#core/util/clock.ts';
import type { ClusterSnapshot, Member, Probe } from '#core/wire/snapshot.ts';

/** The delay must exceed the one second that it takes to detect that LXD 6 is blocking requests. */
const MAX_DELAY_MS = 1600;

export type ProbeDelay = {
  /** Returns the snapshot with delayed probe results replaced by the previous ones. */
  apply(snapshot: ClusterSnapshot): ClusterSnapshot;
  /**
   * Delays the change from `before` to the member's current probe result, but only if the member list is
   * expected to change too.
   */
  add(member: Member, before: Probe, snapshot: ClusterSnapshot): void;
  /** Releases all delayed changes. Call it when the state of the member list changes. */
  clear(): void;
};

/**
 * `onTimeout` is called when the delay ends before a new member list has arrived, so the change must be
 * published.
 */
export function createProbeDelay(clock: Clock, onTimeout: () => void): ProbeDelay {
  const before = new Map<string, Probe>();
  const withKnownProbe = (member: Member): Member => {
    const probe = before.get(member.url);
    return probe === undefined ? member : { ...member, probe };
  };
  return {
    apply: (snapshot) =>
      before.size === 0 ? snapshot : { ...snapshot, members: snapshot.members.map(withKnownProbe) },
    add(member, probe, snapshot) {
      if (probe.state === 'pending' || !expectsListChange(member, snapshot)) {
        before.clear();
        return;
      }
      before.set(member.url, probe);
      clock.setTimeout(() => {
        if (before.delete(member.url)) onTimeout();
      }, MAX_DELAY_MS);
    },
    clear: () => before.clear(),
  };
}

/**
 * Returns true if the member list is expected to reflect the new probe result. At least one member must be
 * responding to provide that list.
 */
function expectsListChange({ status, probe }: Member, { parts, members }: ClusterSnapshot): boolean {
  if (probe.state !== 'silent') return status === 'Blocked';
  const isUp = isInService(status);
  return isUp && parts.members.status === 'ok' && members.some((each) => each.probe.state === 'answering');
}
