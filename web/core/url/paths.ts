/** Page and API URLs needed in the initial bundle. The others are in the `*-paths.ts` files. */

import { use, useMemo } from 'react';
import { type Bounds } from '#web/lib/time/intervals.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { urlOf, timeParam, rangeParams, type Query } from '#web/lib/url.ts';
import type { AffectedScope } from './affected.ts';
import { type At } from './at.tsx';
import { withBasePath } from './base-path.ts';
import { type Appearance, useDisplay, withDisplay } from './display.tsx';
import { type SettingsSection } from './settings-paths.ts';

const segment = encodeURIComponent;

export const apiPaths = {
  clusters: (at: At = 'live'): string => urlOf(withBasePath('/api/clusters'), { at: timeParam(at) }),
  cluster: (cluster: string, at: At = 'live'): string =>
    apiPaths.inCluster(cluster, '', { at: timeParam(at) }),
  /** `resource` is the path below the cluster's, such as `/uptime`. */
  inCluster: (cluster: string, resource: string, query: Query = {}): string =>
    urlOf(withBasePath(`/api/clusters/${segment(cluster)}${resource}`), query),
  stream: (clusters: readonly string[]): string =>
    urlOf(withBasePath('/api/stream'), { cluster: clusters, compress: 1 }),
};

export const MEMBER_TABS = [
  'overview',
  'usage',
  'instances',
  'storage',
  'hardware',
  'events',
  'raw',
] as const;
export type MemberTab = (typeof MEMBER_TABS)[number];

/** Returns the member tab for a path, defaulting to the overview. */
export function memberTabOf(pathname: string): MemberTab {
  const tabSegment = pathname.split('/')[5];
  return MEMBER_TABS.find((tab) => tab === tabSegment) ?? 'overview';
}

/** What a timeline shows. A `period` is a fixed range, or a rolling one such as `24h`. */
type TimelineLink = {
  period?: Bounds | string;
  selection?: Bounds | null;
  as?: 'table';
  member?: string;
  first?: string;
};

/**
 * Page links that preserve the selected time. Wall links carry the zone and theme instead, because a wall is
 * configured by its URL.
 */
export type PagePaths = {
  /** The same paths at another time. */
  at(at: At): PagePaths;
  home: string;
  cluster(cluster: string): string;
  clusterDetails(cluster: string): string;
  /** `range` is the range of the charts, as the URL spells it, and `timeMs` is the time selected in them. */
  member(
    cluster: string,
    member: string,
    tab?: MemberTab,
    range?: string | null,
    timeMs?: number | null,
  ): string;
  /** Omit `cluster` for all clusters. */
  timeline(cluster?: string, view?: TimelineLink): string;
  report(cluster: string, range: Bounds): string;
  /** Without `fromMs`, the page prompts for it. Without `toMs`, it compares with the present. */
  compare(cluster: string, fromMs?: number, toMs?: number | null): string;
  /** `text` is the initial filter. */
  instances(cluster: string, text?: string): string;
  affectedInstances(cluster: string, scope: AffectedScope): string;
  instance(cluster: string, project: string, name: string): string;
  usage(cluster: string): string;
  /** Omit `cluster` for all clusters. */
  activity(cluster?: string, query?: Query): string;
  resilience(cluster: string): string;
  /** Omit `run` for the list of runs. */
  maintenance(cluster: string, run?: string): string;
  /** Omit `cluster` for all clusters. */
  wall(cluster?: string): string;
  /** The wall display setup page. */
  wallHelp: string;
  /** The filter can also have the result of `rangeParams`. */
  incidents(filter?: { q?: string | null; cluster?: string } & Query): string;
  incident(id: string): string;
  channels: string;
  enroll: string;
  /** `cluster` selects a cluster in the clusters section. */
  settings(section?: SettingsSection, cluster?: string): string;
  help: string;
  /** `page` is a file in docs/ without `.md`, with an optional `#anchor`. */
  docs(page: string): string;
};

const below = (name: string | undefined): string => (name === undefined ? '' : `/${segment(name)}`);
const inCluster = (cluster: string): string => `/clusters${below(cluster)}`;

const timelineQuery = ({ period, selection, ...rest }: TimelineLink): Query => ({
  ...(typeof period === 'object' ? rangeParams(period) : { range: period }),
  sel: selection && `${timeParam(selection.fromMs)}..${timeParam(selection.toMs)}`,
  ...rest,
});

export function pagePaths(display: Appearance, at: At = 'live'): PagePaths {
  const wallQuery = Object.fromEntries(withDisplay(new URLSearchParams(), display));
  const atParam = timeParam(at);
  const page = (path: string, query?: Query): string => urlOf(path, { ...query, at: atParam });
  return {
    at: (other) => pagePaths(display, other),
    home: page('/'),
    cluster: (cluster) => page(inCluster(cluster)),
    clusterDetails: (cluster) => page(inCluster(cluster), { details: 'cluster' }),
    member: (cluster, member, tab = 'overview', range, timeMs = null) =>
      page(`${inCluster(cluster)}/members${below(member)}${tab === 'overview' ? '' : below(tab)}`, {
        range,
        time: timeParam(timeMs),
      }),
    timeline: (cluster, view = {}) =>
      page(`${cluster === undefined ? '' : inCluster(cluster)}/timeline`, timelineQuery(view)),
    report: (cluster, range) => page(`${inCluster(cluster)}/report`, rangeParams(range)),
    compare: (cluster, fromMs, toMs = null) =>
      page(`${inCluster(cluster)}/compare`, {
        from: timeParam(fromMs ?? null),
        to: timeParam(toMs) ?? 'now',
      }),
    instances: (cluster, q) => page(`${inCluster(cluster)}/instances`, { q }),
    affectedInstances: (cluster, scope) => page(`${inCluster(cluster)}/instances`, scope),
    instance: (cluster, project, name) =>
      page(`${inCluster(cluster)}/instances${below(project)}${below(name)}`),
    usage: (cluster) => page(`${inCluster(cluster)}/usage`),
    activity: (cluster, query) => page(`${cluster === undefined ? '' : inCluster(cluster)}/activity`, query),
    resilience: (cluster) => page(`${inCluster(cluster)}/resilience`),
    maintenance: (cluster, run) => page(`${inCluster(cluster)}/maintenance${below(run)}`),
    wall: (cluster) => urlOf(`/wall${below(cluster)}`, wallQuery),
    wallHelp: page('/help/wall', wallQuery),
    incidents: (filter) => page('/incidents', filter),
    incident: (id) => page(`/incidents${below(id)}`),
    channels: page('/incidents#channels'),
    enroll: page('/enrol'),
    settings: (section, cluster) => page(`/settings${below(section)}`, { cluster }),
    help: page('/help'),
    docs: (name) => page(`/docs/${name}`),
  };
}

/** The paths keep the viewed time, unless `atMs` is given. */
export function usePaths(atMs?: number): PagePaths {
  const display = useDisplay();
  const at = atMs ?? use(KeptAtContext);
  return useMemo(() => pagePaths(display, at), [display, at]);
}
