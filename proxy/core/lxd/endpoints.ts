/** Tracks the endpoints of a cluster, the order in which to try them, and the address of each member. */
import type { Member } from '../wire/snapshot.ts';

/** This limit exceeds any cluster's size, and bounds memory use when members are replaced often. */
const MAX_LEARNED = 4096;

export type ListedMember = Pick<Member, 'server_name' | 'url'>;

export type Endpoints = {
  /**
   * Returns the last responding origin first, then configured ones, then discovered ones. The unresponsive
   * origins in `silent` would each cost a connect timeout, so they are omitted unless no other remains.
   */
  order(silent: ReadonlySet<string>): string[];
  /** Adds member URLs and returns true if any was new. Non-HTTPS URLs are ignored. */
  learn(urls: readonly string[]): boolean;
  /** Returns the discovered endpoints, to be persisted across restarts. */
  learned(): string[];
  configured(): string[];
  markResponding(origin: string): void;
  /**
   * Returns the origin at which to contact a member: its configured address, a discovered one, or the one in
   * the member list, in that order. Null if the listed address is unusable.
   */
  originFor(member: ListedMember): string | null;
  /** Returns true if the configuration sets the member's address. */
  hasConfiguredOrigin(member: ListedMember): boolean;
  /** Records that a member responds at `origin` instead of its listed address. */
  setOrigin(member: ListedMember, origin: string): void;
};

/** Wildcard listen addresses, which other hosts cannot connect to. */
const WILDCARDS: ReadonlySet<string> = new Set(['0.0.0.0', '[::]']);

/** Cache by URL, because each probe resolves its member's origin several times. */
const origins = new Map<string, string | null>();
const MAX_ORIGINS = 10_000;

/** Returns the origin of a member URL, or null if it is not HTTPS or has a wildcard host. */
export function originOf(url: string): string | null {
  const known = origins.get(url);
  if (known !== undefined) return known;
  const parsed = URL.parse(url);
  const origin = parsed?.protocol === 'https:' && !WILDCARDS.has(parsed.hostname) ? parsed.origin : null;
  if (origins.size >= MAX_ORIGINS) origins.clear();
  origins.set(url, origin);
  return origin;
}

/** `members` maps member names to their configured addresses. */
export function createEndpoints(
  configured: readonly string[],
  cached: readonly string[],
  members: ReadonlyMap<string, string> = new Map(),
): Endpoints {
  /**
   * Discovered addresses by member name. The listed URL is stored too, to recognize the member after a
   * rename.
   */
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
  // Configured wildcard addresses are allowed, because they reach the daemon on the member's own host.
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
  learn(cached);
  return {
    learn,
    learned: () => [...learned],
    configured: () => configured.map((url) => new URL(url).origin),
    markResponding(origin) {
      best = origin;
    },
    originFor({ server_name, url }) {
      const set = members.get(server_name);
      if (set !== undefined) return set;
      if (found.size === 0) return originOf(url);
      const own = found.get(server_name);
      const there = own?.url === url ? own : [...found.values()].find((each) => each.url === url);
      return there?.origin ?? originOf(url);
    },
    hasConfiguredOrigin: ({ server_name }) => members.has(server_name),
    setOrigin({ server_name, url }, origin) {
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

/** Returns the origins at which members are known not to respond. */
export const silentOrigins = (
  members: readonly Pick<Member, 'server_name' | 'url' | 'probe'>[],
  endpoints: Pick<Endpoints, 'originFor'>,
): string[] => {
  const silent: string[] = [];
  for (const member of members) {
    const { state, failure } = member.probe;
    const origin = endpoints.originFor(member);
    const listed = originOf(member.url);
    if (origin !== null && state !== 'answering' && failure !== null) silent.push(origin);
    if (listed !== null && listed !== origin) silent.push(listed);
  }
  return silent;
};
