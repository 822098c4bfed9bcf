/** What each route accepts. It does not use the app's parsers, which replace an invalid value with a default. */

import { type RouteObject, matchRoutes } from 'react-router';
import { parsePage } from '../features/manual/parse-page.ts';
import { type ManualPage, isManualPage } from '../lib/manual.ts';

const INSTANT = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?Z`;
const exactly = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);
const TIME = exactly(INSTANT);
const NAMES = exactly(String.raw`[\w,:/. -]+`);

const FIRST_RECORD_MS = Date.parse('2027-01-12T09:00:01Z');

type Rules = Readonly<Record<string, RegExp>>;

const TABLE: Rules = { q: NAMES, status: NAMES, sort: NAMES, columns: NAMES };
const CHART_RANGE: Rules = { range: exactly('1h|24h|7d|30d') };
const MEMBER_OVERVIEW: Rules = { ...CHART_RANGE, sort: NAMES, chart: exactly('load|memory|storage|latency') };
const TIMELINE: Rules = {
  range: exactly('15m|1h|6h|24h|7d|30d|all'),
  from: TIME,
  to: TIME,
  sel: exactly(String.raw`${INSTANT}\.\.${INSTANT}`),
  as: exactly('table'),
  lanes: exactly('changed'),
  ticks: exactly('on'),
  availability: exactly('calendar'),
  by: NAMES,
  evidence: NAMES,
  first: NAMES,
  member: NAMES,
  kind: NAMES,
  q: NAMES,
};
const ACTIVITY: Rules = {
  range: exactly('24h|7d|30d'),
  from: TIME,
  to: TIME,
  kind: exactly('(?:(?:failed|data-removed|less-protection|access|edit|start-stop|host|other|routine),?)+'),
  q: NAMES,
  by: NAMES,
  project: NAMES,
  member: NAMES,
  instance: NAMES,
  except: NAMES,
};
const WALL: Rules = { zone: NAMES, theme: exactly('light|dark|system'), rotate: NAMES, show: NAMES };

/** By route. Every page but the wall also takes `at`. */
const QUERY_RULES: Readonly<Record<string, Rules>> = {
  '/': { group: NAMES },
  '/activity': { ...ACTIVITY, cluster: NAMES },
  '/clusters/:cluster': {
    ...TABLE,
    // The overview of a standalone server is that of its only member.
    ...MEMBER_OVERVIEW,
    view: exactly('domains|groups'),
    details: exactly('cluster'),
  },
  '/clusters/:cluster/activity': ACTIVITY,
  '/clusters/:cluster/compare': { from: TIME, to: exactly(`${INSTANT}|now`) },
  '/clusters/:cluster/instances': {
    ...TABLE,
    affected: exactly('down|stopping|unknown|dependent|probably-running|moved|restarted'),
    problem: NAMES,
    project: NAMES,
    member: NAMES,
    skip: exactly(String.raw`\d+`),
  },
  '/clusters/:cluster/instances/:project/:instance': { ...CHART_RANGE, time: TIME },
  '/clusters/:cluster/maintenance': { members: NAMES },
  '/clusters/:cluster/members/:member': MEMBER_OVERVIEW,
  '/clusters/:cluster/members/:member/events': CHART_RANGE,
  '/clusters/:cluster/members/:member/hardware': CHART_RANGE,
  '/clusters/:cluster/members/:member/instances': { ...CHART_RANGE, ...TABLE },
  '/clusters/:cluster/members/:member/raw': CHART_RANGE,
  '/clusters/:cluster/members/:member/storage': { ...CHART_RANGE, time: TIME },
  '/clusters/:cluster/members/:member/usage': { ...CHART_RANGE, time: TIME },
  '/clusters/:cluster/usage': { ...CHART_RANGE, time: TIME },
  '/clusters/:cluster/resilience': { members: NAMES },
  '/clusters/:cluster/report': { from: TIME, to: TIME },
  '/clusters/:cluster/timeline': TIMELINE,
  '/help/wall': { ...WALL, link: /^\/wall/ },
  '/incidents': {
    q: NAMES,
    cluster: NAMES,
    severity: exactly('degraded|critical|unknown'),
    range: exactly('24h|7d|30d|1y'),
    from: TIME,
    to: TIME,
  },
  '/incidents/:id': { range: exactly('1h|24h'), project: NAMES },
  '/login': { next: /^\// },
  '/settings/audit': { days: exactly('1|30|365'), kind: NAMES, name: NAMES, action: NAMES },
  '/settings/clusters': { cluster: NAMES },
  '/timeline': { ...TIMELINE, level: NAMES, cluster: NAMES, label: NAMES },
  '/wall': WALL,
  '/wall/:cluster': WALL,
};

export type Destination = { url: URL; route: string; params: Readonly<Record<string, string | undefined>> };

export function destinationOf(href: string, routes: RouteObject[]): Destination {
  const url = new URL(href, location.href);
  const matches = matchRoutes(routes, url.pathname) ?? [];
  const route = `/${matches.flatMap((match) => match.route.path || []).join('/')}`;
  return { url, route, params: matches.at(-1)?.params ?? {} };
}

function queryFaults({ url: { searchParams: query }, route }: Destination): string[] {
  const rules: Rules = { ...(!route.startsWith('/wall') && { at: TIME }), ...QUERY_RULES[route] };
  const faults = [...query].flatMap(([name, value]) => {
    if (query.getAll(name).length > 1) return `repeats "${name}"`;
    return rules[name]?.test(value) ? [] : `has an invalid parameter: ${name}=${value}`;
  });
  const [from = NaN, to = NaN] = ['from', 'to'].map((name) => Date.parse(query.get(name) ?? ''));
  return from >= to ? [...faults, 'has an empty range'] : faults;
}

const anchorsByPage = new Map<string, readonly string[]>();

function anchorsOf(page: ManualPage): string[] {
  const { anchors, files } = parsePage(page);
  return ['', ...anchors.values(), ...files.map(({ anchor }) => anchor)];
}

function isInManual(page: string, anchor: string): boolean {
  if (!isManualPage(page)) return false;
  const anchors = anchorsByPage.get(page) ?? anchorsOf(page);
  anchorsByPage.set(page, anchors);
  return anchors.includes(anchor);
}

/** Returns what is wrong with a link, as far as its text shows. */
export function linkFaults(destination: Destination): string[] {
  const { url, route, params } = destination;
  if (route.endsWith('*')) return ['matches no route'];
  const isMissing = params['page'] !== undefined && !isInManual(params['page'], url.hash.slice(1));
  return [...(isMissing ? ['is not in the manual'] : []), ...queryFaults(destination)];
}

/** Returns the API path that responds only if the link's subject exists at the link's time. */
export function subjectPathOf({ url, params }: Destination): string | null {
  const { cluster, member, project, instance, run, id } = params;
  if (id !== undefined) return `/api/incidents/${id}`;
  if (cluster === undefined) return null;
  const base = `/api/clusters/${cluster}`;
  if (run !== undefined) return `${base}/maintenance/${run}`;
  const time = url.searchParams.get('at') ?? '';
  // Before the history begins, a page says that it has no data.
  const at = Date.parse(time) > FIRST_RECORD_MS ? `?at=${time}` : '';
  if (instance !== undefined) return `${base}/projects/${project}/instances/${instance}${at}`;
  return member === undefined ? `${base}${at}` : `${base}/members/${member}${at}`;
}
