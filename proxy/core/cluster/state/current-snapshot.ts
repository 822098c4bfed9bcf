/**
 * Holds the latest, unpublished snapshot of a polled cluster. Probe results are merged in batches, because
 * copying a list of 1,000 members for each of 500 probes per second would cost more than the probes.
 */

import type { ListedMember } from '#core/lxd/endpoints.ts';
import type { ClusterSnapshot, Member, SlowPollState, SlowPolls } from '#core/wire/snapshot.ts';
import { type TimedProbeFinding, type ProbeFinding, withProbes, withSlowPollState } from './snapshot.ts';

export type CurrentSnapshot = {
  /** Merges the pending probe results and returns the snapshot. */
  get(): ClusterSnapshot;
  /** `snapshot` must be derived from the latest result of `get`. */
  set(snapshot: ClusterSnapshot): void;
  /** Updates the status of one low-frequency poll without merging pending probe results. */
  setPollState(poll: keyof SlowPolls, step: (was: SlowPollState) => SlowPollState): void;
  /** Undefined if the member was removed or renamed, or its URL changed. */
  member(listed: ListedMember): Member | undefined;
  /** Queues a probe result. It is ignored if no member has this URL anymore. */
  probed(url: string, finding: ProbeFinding, atMs: number): void;
};

export function createCurrentSnapshot(first: ClusterSnapshot): CurrentSnapshot {
  let snapshot = first;
  /** Caches each member's position in the member list, by URL. */
  let indexes: ReadonlyMap<string, number> = new Map();
  /** Probe results by member URL that are not merged yet. */
  let pending = new Map<string, TimedProbeFinding>();

  const get = (): ClusterSnapshot => {
    if (pending.size === 0) return snapshot;
    snapshot = withProbes(snapshot, pending);
    pending = new Map();
    return snapshot;
  };
  return {
    get,
    set(next) {
      snapshot = next;
    },
    setPollState(poll, step) {
      // Call `step` first, because it may call `get`, which replaces the snapshot.
      const state = step(snapshot.rings[poll]);
      snapshot = withSlowPollState(snapshot, poll, state);
    },
    member({ server_name, url }) {
      const { members } = pending.has(url) ? get() : snapshot;
      if (members[indexes.get(url) ?? -1]?.url !== url)
        indexes = new Map(members.map((member, index) => [member.url, index]));
      const member = members[indexes.get(url) ?? -1];
      // Several members can share one address.
      return member?.server_name === server_name
        ? member
        : members.find((each) => each.server_name === server_name && each.url === url);
    },
    probed(url, finding, atMs) {
      if (pending.has(url)) get();
      pending.set(url, { finding, atMs });
    },
  };
}
