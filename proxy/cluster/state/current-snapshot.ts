/**
 * The snapshot of a cluster while it is polled. What probes found is put into the list of members for many of them at once: a list
 * of a thousand, made anew with each of five hundred probes a second, would take longer than the probes.
 */
import type { Listed } from '../../lxd/endpoints.ts';
import type { ClusterSnapshot, Member, RingState, Rings } from '../../wire/snapshot.ts';
import { type Found, type ProbeFinding, withProbes, withRing } from './snapshot.ts';

export type CurrentSnapshot = {
  /** With all that was found so far. */
  get(): ClusterSnapshot;
  /** Takes what was made of the last that `get` gave. */
  set(snapshot: ClusterSnapshot): void;
  /** Takes how a ring stands, and leaves the list of members alone. */
  setRing(ring: keyof Rings, step: (was: RingState) => RingState): void;
  /** The member of this name at this URL; undefined: it has left, moved or was renamed. */
  member(listed: Listed): Member | undefined;
  /** Takes what a probe of the member at `url` found at `atMs`. Where nobody is there any more, that is passed over. */
  probed(url: string, finding: ProbeFinding, atMs: number): void;
};

export function createCurrentSnapshot(first: ClusterSnapshot): CurrentSnapshot {
  let snapshot = first;
  /** By URL, which place in the list a member had when that was last looked up. */
  let places: ReadonlyMap<string, number> = new Map();
  /** By URL, what is not in the snapshot yet. */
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
      // First, as it may call `get`, which makes another snapshot.
      const state = step(snapshot.rings[ring]);
      snapshot = withRing(snapshot, ring, state);
    },
    member({ server_name, url }) {
      const { members } = found.has(url) ? get() : snapshot;
      if (members[places.get(url) ?? -1]?.url !== url)
        places = new Map(members.map((member, place) => [member.url, place]));
      const member = members[places.get(url) ?? -1];
      // Several may have one address.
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
