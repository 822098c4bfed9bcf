/**
 * URL state of the pages for all clusters: `?group=site` on the list, and `?level=critical`, `?cluster=prod`
 * and `?label=site:vienna` on the timeline.
 */

import { Level } from '~wire/verdict.ts';
import { type Param, useParam } from './param.ts';

/** The label to group clusters by. Empty for no grouping. */
const GROUPING: Param<string> = {
  read: (params) => params.get('group') ?? '',
  write: (group) => ({ group }),
};
export const useGrouping = () => useParam(GROUPING);

/**
 * Filters changes by the resulting health level, the cluster key and a `name:value` label. An empty field
 * matches all changes.
 */
export type FleetFilter = { level: Level | ''; cluster: string; label: string };

const FLEET_FILTER: Param<FleetFilter> = {
  read: (params) => ({
    level: Level.options.find((level) => level === params.get('level')) ?? '',
    cluster: params.get('cluster') ?? '',
    label: params.get('label') ?? '',
  }),
  write: (filter) => filter,
};
export const useFleetFilter = () => useParam(FLEET_FILTER);
