/** Tracks the endpoints of a cluster, the order in which to try them, and the address of each member. */

import { isDeepStrictEqual } from 'node:util';
import { boundedMap } from '../domain/bounded-map.ts';
import type { Member } from '../wire/snapshot.ts';
import { relayedOrigin } from './relay.ts';

/** This limit exceeds any cluster's size, and bounds memory use when members are replaced often. */
const MAX_LEARNED = 4096;

/** A load balancer can keep sending connections to a member that hangs, so one failure there says little. */
const SHARED_ATTEMPTS = 3;

export type ListedMember = Pick<Member, 'server_name' | 'url'>;

/**
 * What is known about the way to a member that does not respond at its listed address. It responds at an address
 * that it `advertised` or at a configured `endpoint`, or it is running and `none` of these reaches it.
 */
export type Route = { via: 'advertised' | 'endpoint'; origin: string } | { via: 'none' };

/** What Rollcall has learned about a cluster's addresses. It is kept across restarts. */
export type KnownAddresses = {
  endpoints: string[];
  /** By listed URL, which a rename does not change. */
  routes: Record<string, Route>;
  /** Configured endpoints that were last seen to lead to more than one member, such as a load balancer. */
  shared: string[];
};

export const NO_ADDRESSES: KnownAddresses = { endpoints: [], routes: {}, shared: [] };

export type Endpoints = {
  /**
   * Returns the last responding origin first, then configured ones, then discovered ones. The unresponsive
   * origins in `silent` would each cost a connect timeout, so they are omitted unless no other remains. A shared
   * origin is repeated.
   */
  order(silent: ReadonlySet<string>): string[];
  /** Adds member URLs and returns true if any was new. Non-HTTPS URLs are ignored. */
  learn(urls: readonly string[]): boolean;
  /** Returns the discovered endpoints. */
  learned(): string[];
  configured(): string[];
  markResponding(origin: string): void;
  /**
   * Returns the origin at which to contact a member: its configured address, a discovered one, or the one in
   * the member list, in that order. Null if the listed address is unusable.
   */
  originFor(member: ListedMember): string | null;
  /** Returns the origin at which to read a member's own figures. Null if neither a route nor a relay leads to it. */
  readingOriginFor(member: ListedMember): string | null;
  /** Returns the relayed origin at which a member without a route currently responds. */
  relayOf(member: ListedMember): string | undefined;
  setRelay(member: ListedMember, origin: string | undefined): void;
  /** Returns true if the configuration sets the member's address. */
  hasConfiguredOrigin(member: ListedMember): boolean;
  /** Records that a member responds at `origin` instead of its listed address. */
  setOrigin(member: ListedMember, origin: string): void;
  /** Returns undefined for a member that responds at its listed address, or about which nothing is known. */
  routeOf(member: ListedMember): Route | undefined;
  setRoute(member: ListedMember, route: Route | undefined): void;
  /** Forgets the routes to all other members. */
  retainRoutes(members: readonly ListedMember[]): void;
  setShared(origin: string, isShared: boolean): void;
  isShared(origin: string): boolean;
};

/** Wildcard listen addresses, which other hosts cannot connect to. */
const WILDCARDS: ReadonlySet<string> = new Set(['0.0.0.0', '[::]']);

/** Cache by URL, because each probe resolves its member's origin several times. */
const origins = boundedMap<{ origin: string | null }>(10_000);

/** Returns the origin of a member URL, or null if it is not HTTPS or has a wildcard host. */
export function originOf(url: string): string | null {
  const known = origins.get(url);
  if (known !== undefined) return known.origin;
  const parsed = URL.parse(url);
  const origin = parsed?.protocol === 'https:' && !WILDCARDS.has(parsed.hostname) ? parsed.origin : null;
  origins.set(url, { origin });
  return origin;
}

export type EndpointOptions = {
  saved?: KnownAddresses;
  /** The configured addresses of members, by name. */
  members?: ReadonlyMap<string, string>;
  onChange?: (known: KnownAddresses) => void;
};

export function createEndpoints(
  configuredUrls: readonly string[],
  { saved = NO_ADDRESSES, members = new Map(), onChange }: EndpointOptions = {},
): Endpoints {
  const configured = configuredUrls.map((url) => new URL(url).origin);
  const shared = new Set(saved.shared.filter((origin) => configured.includes(origin)));
  // An endpoint that was removed from the configuration must not be contacted again.
  const stillValid = (route: Route): Route =>
    route.via === 'endpoint' && !configured.includes(route.origin) ? { via: 'none' } : route;
  const routes = new Map(Object.entries(saved.routes).map(([url, route]) => [url, stillValid(route)]));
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
  for (const origin of configured) known.add(origin);
  for (const url of members.values()) add(url);
  const save = (): void =>
    onChange?.({ endpoints: [...learned], routes: Object.fromEntries(routes), shared: [...shared] });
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
  learn(saved.endpoints);
  for (const route of routes.values()) if (route.via !== 'none') add(route.origin);
  const routeOf = ({ url }: ListedMember): Route | undefined => routes.get(url);
  const setRoute = ({ url }: Pick<ListedMember, 'url'>, route: Route | undefined): void => {
    if (isDeepStrictEqual(routes.get(url), route)) return;
    if (route === undefined) routes.delete(url);
    else routes.set(url, route);
    save();
  };
  const relays = new Map<string, string>();
  const originFor = (member: ListedMember): string | null => {
    const route = routeOf(member);
    const found = route === undefined || route.via === 'none' ? originOf(member.url) : route.origin;
    return members.get(member.server_name) ?? found;
  };
  return {
    learn(urls) {
      const anyNew = learn(urls);
      if (anyNew) save();
      return anyNew;
    },
    learned: () => [...learned],
    configured: () => configured,
    markResponding(origin) {
      best = origin;
    },
    originFor,
    readingOriginFor(member) {
      const route = members.has(member.server_name) ? undefined : routeOf(member);
      // The endpoint can be a load balancer that has kept the probe's connection, and sends the next one elsewhere.
      if (route?.via === 'endpoint' && [...routes.values()].some(({ via }) => via === 'none'))
        return relayedOrigin(route.origin, member.server_name);
      return relays.get(member.url) ?? (route?.via === 'none' ? null : originFor(member));
    },
    relayOf: ({ url }) => relays.get(url),
    setRelay({ url }, origin) {
      if (origin === undefined) relays.delete(url);
      else relays.set(url, origin);
    },
    hasConfiguredOrigin: ({ server_name }) => members.has(server_name),
    setOrigin(member, origin) {
      const via = configured.includes(origin) ? 'endpoint' : 'advertised';
      setRoute(member, origin === originOf(member.url) ? undefined : { via, origin });
      add(origin);
    },
    routeOf,
    setRoute,
    retainRoutes(listed) {
      const urls = new Set(listed.map(({ url }) => url));
      for (const url of routes.keys()) if (!urls.has(url)) setRoute({ url }, undefined);
    },
    setShared(origin, isShared) {
      if (shared.has(origin) === isShared || !configured.includes(origin)) return;
      if (isShared) shared.add(origin);
      else shared.delete(origin);
      save();
    },
    isShared: (origin) => shared.has(origin),
    order(silent) {
      const all = best === null ? [...known] : [best, ...[...known].filter((origin) => origin !== best)];
      const answering = all.filter((origin) => !silent.has(origin));
      return (answering.length === 0 ? all : answering).flatMap((origin) =>
        shared.has(origin) ? Array<string>(SHARED_ATTEMPTS).fill(origin) : origin,
      );
    },
  };
}

/** Returns every origin that monitoring would try after a restart. Those of former members are among them. */
export function knownOrigins(
  { endpoints, members = {} }: { endpoints: readonly string[]; members?: Readonly<Record<string, string>> },
  saved: KnownAddresses,
): string[] {
  const known = createEndpoints(endpoints, { saved, members: new Map(Object.entries(members)) });
  return [...new Set(known.order(new Set()))];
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
