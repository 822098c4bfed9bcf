/** Which servers of a cluster may be asked, in what order, and where each member is asked itself. */
import type { Member } from '../wire/snapshot.ts';

/** More than any cluster has members; keeps the memory of one whose members come and go bounded. */
const MAX_LEARNED = 4096;

/** A member as the cluster lists it. */
export type Listed = Pick<Member, 'server_name' | 'url'>;

export type Endpoints = {
  /**
   * Best first: the one that answered last, then the others, configured before learned. Without those known to be
   * silent, each of which would cost a connection's whole deadline, unless there is no other.
   */
  order(silent: ReadonlySet<string>): string[];
  /** Remembers the URLs of the members of a list; returns whether any was new. URLs that are not https are passed over. */
  learn(urls: readonly string[]): boolean;
  /** The endpoints learned so far, to be remembered over a restart. */
  learned(): string[];
  /** Those of the settings. */
  configured(): string[];
  answered(origin: string): void;
  /**
   * Where a member is asked itself: where the settings say, or where it was found, or at its address in the member list.
   * Null: that is no address.
   */
  wayTo(member: Listed): string | null;
  /** Whether the settings say where a member is asked. */
  isSet(member: Listed): boolean;
  /** A member answers at `origin`, and not at its address in the member list. */
  found(member: Listed, origin: string): void;
};

/** What a daemon is told to listen at for "every address of this machine": nothing that others could connect to. */
const WILDCARDS: ReadonlySet<string> = new Set(['0.0.0.0', '[::]']);

/** By URL, as each probe asks several times for that of its member. */
const origins = new Map<string, string | null>();
const MAX_ORIGINS = 10_000;

/** The origin of a member's `url`, or null if it is not an https URL, or names no address. */
export function originOf(url: string): string | null {
  const known = origins.get(url);
  if (known !== undefined) return known;
  const parsed = URL.parse(url);
  const origin = parsed?.protocol === 'https:' && !WILDCARDS.has(parsed.hostname) ? parsed.origin : null;
  if (origins.size >= MAX_ORIGINS) origins.clear();
  origins.set(url, origin);
  return origin;
}

/** `members`: by name, where the settings say that a member is asked. */
export function createEndpoints(
  configured: readonly string[],
  remembered: readonly string[],
  members: ReadonlyMap<string, string> = new Map(),
): Endpoints {
  /** By name. With the address of the list, by which a member is known again after it was renamed. */
  const found = new Map<string, { url: string; origin: string }>();
  const known = new Set<string>();
  const learned = new Set<string>();
  let best: string | null = null;
  const add = (url: string): boolean => {
    const origin = originOf(url);
    if (origin === null || known.has(origin)) return false;
    known.add(origin);
    return true;
  };
  // As its owner wrote it: on a member's own machine even a wildcard address leads to the daemon.
  for (const url of configured) known.add(new URL(url).origin);
  for (const url of members.values()) add(url);
  const learn = (urls: readonly string[]): boolean => {
    let anyNew = false;
    for (const url of urls) {
      if (learned.size >= MAX_LEARNED) break;
      const origin = originOf(url);
      if (origin === null || !add(url)) continue;
      learned.add(origin);
      anyNew = true;
    }
    return anyNew;
  };
  learn(remembered);
  return {
    learn,
    learned: () => [...learned],
    configured: () => configured.map((url) => new URL(url).origin),
    answered(origin) {
      best = origin;
    },
    wayTo({ server_name, url }) {
      const set = members.get(server_name);
      if (set !== undefined) return set;
      if (found.size === 0) return originOf(url);
      const own = found.get(server_name);
      const there = own?.url === url ? own : [...found.values()].find((each) => each.url === url);
      return there?.origin ?? originOf(url);
    },
    isSet: ({ server_name }) => members.has(server_name),
    found({ server_name, url }, origin) {
      found.set(server_name, { url, origin });
      add(origin);
    },
    order(silent) {
      const all = best === null ? [...known] : [best, ...[...known].filter((origin) => origin !== best)];
      const answering = all.filter((origin) => !silent.has(origin));
      return answering.length === 0 ? all : answering;
    },
  };
}

/** The origins at which members are known not to answer: of no use to whoever looks for somebody to ask. */
export const silentOrigins = (
  members: readonly Pick<Member, 'server_name' | 'url' | 'probe'>[],
  endpoints: Pick<Endpoints, 'wayTo'>,
): string[] => {
  const silent: string[] = [];
  for (const member of members) {
    const { state, failure } = member.probe;
    const way = endpoints.wayTo(member);
    const listed = originOf(member.url);
    if (way !== null && state !== 'answering' && failure !== null) silent.push(way);
    if (listed !== null && listed !== way) silent.push(listed);
  }
  return silent;
};
