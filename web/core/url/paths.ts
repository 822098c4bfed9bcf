/** Page and API URLs needed in the initial bundle. The others are in the `*-paths.ts` files. */

import { use, useMemo } from 'react';
import { KeptAtContext, pathAt } from '../../lib/time/useKeepAt.ts';
import { type At, withAt } from './at.tsx';
import { withBasePath } from './base-path.ts';
import { type Appearance, useDisplay, withDisplay } from './display.tsx';

const segment = encodeURIComponent;

export const suffixOf = (params: URLSearchParams): string =>
  params.size === 0 ? '' : `?${params.toString()}`;

export const atSuffix = (at: At): string => suffixOf(withAt(new URLSearchParams(), at));

export const apiPaths = {
  clusters: (at: At = 'live'): string => withBasePath(`/api/clusters${atSuffix(at)}`),
  cluster: (cluster: string, at: At = 'live'): string =>
    withBasePath(`/api/clusters/${segment(cluster)}${atSuffix(at)}`),
  stream: (clusters: readonly string[]): string => {
    const query = clusters.map((cluster) => `cluster=${segment(cluster)}&`).join('');
    return withBasePath(`/api/stream?${query}compress=1`);
  },
};

export const MEMBER_TABS = ['overview', 'instances', 'storage', 'hardware', 'events', 'raw'] as const;
export type MemberTab = (typeof MEMBER_TABS)[number];

/** Returns the member tab for a path, defaulting to the overview. */
export function memberTabOf(pathname: string): MemberTab {
  const tabSegment = pathname.split('/')[5];
  return MEMBER_TABS.find((tab) => tab === tabSegment) ?? 'overview';
}

/**
 * Page links that preserve the selected time. Wall links carry the zone and theme instead, because a wall is
 * configured by its URL.
 */
export type PagePaths = {
  home: string;
  cluster(cluster: string): string;
  member(cluster: string, member: string, tab?: MemberTab): string;
  /** Omit `cluster` for all clusters. */
  timeline(cluster?: string): string;
  /** `text` is the initial filter. */
  instances(cluster: string, text?: string): string;
  instance(cluster: string, project: string, name: string): string;
  resilience(cluster: string): string;
  /** Omit `run` for the list of runs. */
  maintenance(cluster: string, run?: string): string;
  /** Omit `cluster` for all clusters. */
  wall(cluster?: string): string;
  /** The wall display setup page. */
  wallHelp: string;
  incidents: string;
  incident(id: string): string;
  enrol: string;
  settings: string;
  audit: string;
  help: string;
  /** Any page that is not listed here. */
  other(path: string): string;
};

export function pagePaths(display: Appearance, at: At = 'live'): PagePaths {
  const wallSuffix = suffixOf(withDisplay(new URLSearchParams(), display));
  const suffix = atSuffix(at);
  return {
    home: `/${suffix}`,
    cluster: (cluster) => `/clusters/${segment(cluster)}${suffix}`,
    member: (cluster, member, tab = 'overview') => {
      const tabSegment = tab === 'overview' ? '' : `/${tab}`;
      return `/clusters/${segment(cluster)}/members/${segment(member)}${tabSegment}${suffix}`;
    },
    timeline: (cluster) =>
      `${cluster === undefined ? '' : `/clusters/${segment(cluster)}`}/timeline${suffix}`,
    instances: (cluster, text) => {
      const query = withAt(new URLSearchParams(text === undefined ? [] : [['q', text]]), at);
      return `/clusters/${segment(cluster)}/instances${suffixOf(query)}`;
    },
    instance: (cluster, project, name) =>
      `/clusters/${segment(cluster)}/instances/${segment(project)}/${segment(name)}${suffix}`,
    resilience: (cluster) => `/clusters/${segment(cluster)}/resilience${suffix}`,
    maintenance: (cluster, run) =>
      `/clusters/${segment(cluster)}/maintenance${run === undefined ? '' : `/${segment(run)}`}${suffix}`,
    wall: (cluster) => `/wall${cluster === undefined ? '' : `/${segment(cluster)}`}${wallSuffix}`,
    wallHelp: pathAt(`/help/wall${wallSuffix}`, at),
    incidents: `/incidents${suffix}`,
    incident: (id) => `/incidents/${segment(id)}${suffix}`,
    enrol: `/enrol${suffix}`,
    settings: `/settings${suffix}`,
    audit: `/settings/audit${suffix}`,
    help: `/help${suffix}`,
    other: (path) => pathAt(path, at),
  };
}

/** The paths keep the viewed time, unless `atMs` is given. */
export function usePaths(atMs?: number): PagePaths {
  const display = useDisplay();
  const at = atMs ?? use(KeptAtContext);
  return useMemo(() => pagePaths(display, at), [display, at]);
}
