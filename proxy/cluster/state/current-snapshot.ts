/**
 * Holds the working snapshot of a polled cluster. Probe results are merged in batches, because copying a list
 * of 1,000 members for each of 500 probes per second would cost more than the probes.
 */
import type { Listed } from '../../lxd/endpoints.ts';
import type { ClusterSnapshot, Member, RingState, Rings } from '../../wire/snapshot.ts';
import { type Found, type ProbeFinding, withProbes, withRing } from './snapshot.ts';

export type CurrentSnapshot = {
  /** Merges the pending probe results and returns the snapshot. */
  get(): ClusterSnapshot;
  /** `snapshot` must be derived from the latest result of `get`. */
  set(snapshot: ClusterSnapshot): void;
  /** Updates the state of a slow poll without merging pending probe results. */
  setRing(ring: keyof Rings, step: (was: RingState) => RingState): void;
  /** Undefined if the member was removed or renamed, or its URL changed. */
  member(listed: Listed): Member | undefined;
  /** Queues a probe result. It is ignored if no member has this URL anymore. */
  probed(url: string, finding: ProbeFinding, atMs: number): void;
};

export function createCurrentSnapshot(first: ClusterSnapshot): CurrentSnapshot {
  let snapshot = first;
  /** Cached list index by member URL. */
  let places: ReadonlyMap<string, number> = new Map();
  /** Probe results by member URL that are not merged yet. */
  let found = new Map<string, Found>();

  const get = (): ClusterSnapshot => {
    if (found.size === 0) return snapshot;
    snapshot = withProbes(snapshot, found);
    found = new Map();
    return snapshot;
  };
  return {
    get,
    set(next) {
      snapshot = next;
    },
    setRing(ring, step) {
      // Call `step` first, because it may call `get`, which replaces the snapshot.
      const state = step(snapshot.rings[ring]);
      snapshot = withRing(snapshot, ring, state);
    },
    member({ server_name, url }) {
      const { members } = found.has(url) ? get() : snapshot;
      if (members[places.get(url) ?? -1]?.url !== url)
        places = new Map(members.map((member, place) => [member.url, place]));
      const member = members[places.get(url) ?? -1];
      // Several members can share one address.
      return member?.server_name === server_name
        ? member
        : members.find((each) => each.server_name === server_name && each.url === url);
    },
    probed(url, finding, atMs) {
      if (found.has(url)) get();
      found.set(url, { finding, atMs });
    },
  };
}
