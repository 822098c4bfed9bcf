/** The history and usage of instances, now or at an earlier time. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { summarizeSnapshots } from '#core/cluster/inspection/snapshot-policy.ts';
import { isTurnedOff } from '#core/cluster/sensors/sensor.ts';
import { RANGE_MS } from '#core/domain/chart-range.ts';
import { decideWatch } from '#core/domain/instances/instance-watch.ts';
import { cronParserOf } from '#core/domain/schedule.ts';
import type { StoreResult } from '#core/history/store.ts';
import { apiError, unknownMember } from '#core/http/plugins/errors.ts';
import { ClusterParams } from '#core/http/request/cluster.ts';
import { sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { SingleParam, quoted, rejectUnknownParams } from '#core/http/request/query.ts';
import { ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import { InstanceHistory } from '#core/wire/instance-history.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { InstanceSeries, InstanceUsageResponse } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { SeriesRange } from '#core/wire/series.ts';
import { ChartQuery, chartRangeOf } from './chart-range.ts';

const InstanceParams = z.object({ cluster: z.string(), project: z.string(), instance: z.string() });
const RangeQuery = z.object({ range: z._default(SeriesRange, 'day'), at: SingleParam });
const UsageQuery = z.object({ member: SingleParam, at: SingleParam });

const routeOptions = (
  summary: string,
  params: z.ZodMiniObject,
  querystring: z.ZodMiniObject,
  response: z.ZodMiniType,
) => ({
  config: { access: 'viewer', compress: true } as const,
  schema: {
    tags: ['clusters'],
    summary: `${summary}, now or at an earlier time`,
    params,
    querystring,
    response: { 200: response, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
  },
  preValidation: rejectUnknownParams(querystring),
});

function refOf(params: unknown): InstanceRef {
  const { project, instance } = InstanceParams.parse(params);
  return { project, name: instance };
}

const unknownInstance = ({ project, name }: InstanceRef, cluster: string): ApiError =>
  apiError(
    'unknown-instance',
    `There is no instance ${quoted(name)} in project ${quoted(project)} of ${cluster}.`,
    `Its instances are at /api/clusters/${cluster}/instances.`,
  );

/**
 * Returns undefined if the instance is known not to exist and has no history. Without the instance list, that
 * cannot be known.
 */
async function ifKnown(
  { history }: Cluster,
  found: InstanceHistory,
): StoreResult<InstanceHistory | undefined> {
  const { project, name, part, value, events, spans } = found;
  if (
    value !== null ||
    part.status !== 'ok' ||
    events.length > 0 ||
    spans.some(({ member }) => member !== null)
  )
    return ok(found);
  const hasHistory = await history.hasInstance({ project, name });
  return hasHistory.ok ? ok(hasHistory.value ? found : undefined) : hasHistory;
}

/** The instance may have been read under another configuration, or by another proxy. */
function visibleUserConfig(
  { monitoring }: Cluster,
  { userConfig = {} }: MonitoredInstance,
): Pick<InstanceHistory, 'userConfig'> {
  const visible = Object.entries(userConfig).filter(([key]) => monitoring()?.visibleUserKeys?.includes(key));
  return visible.length === 0 ? {} : { userConfig: Object.fromEntries(visible) };
}

/** A past instance lacks its UUID. An operator's choice is found by the creation time instead. */
const withDecision = ({ monitoring }: Cluster, past: InstanceHistory): InstanceHistory =>
  past.value === null ? past : { ...past, ...decideWatch(past.value, monitoring()?.watch) };

/** The current state comes from memory, so it is also available while the history is not. */
async function liveHistory(
  cluster: Cluster,
  ref: InstanceRef,
  range: SeriesRange,
  nowMs: number,
): Promise<InstanceHistory | undefined> {
  const stored = await cluster.history.instance(ref, range, nowMs);
  const fromMs = nowMs - RANGE_MS[range];
  const history: Omit<InstanceHistory, 'part' | 'value'> = stored.ok
    ? stored.value
    : {
        ...ref,
        fromMs,
        toMs: nowMs,
        spans: [{ fromMs, toMs: nowMs, state: 'unknown', status: null, member: null, condition: 'unknown' }],
        gaps: [{ fromMs, toMs: null, cause: 'not-recorded' }],
        events: [],
        hasMoreEvents: false,
        unreadable: 0,
      };
  const { part, value: listed } = cluster.members.shownInstances();
  const instance = listed?.find(({ project, name }) => project === ref.project && name === ref.name);
  const { inspections } = cluster.members;
  const value = instance === undefined ? null : inspections.present(instance);
  const isIgnored = isTurnedOff('snapshot-overdue', cluster.monitoring(), instance);
  const parser = cronParserOf(cluster.view().snapshot.cluster);
  const snapshots =
    instance && summarizeSnapshots(instance, inspections.get(ref), { parser, isIgnored }, nowMs);
  const found: InstanceHistory = {
    ...history,
    part,
    value,
    ...(snapshots && { snapshots }),
    ...(instance && decideWatch(instance, cluster.monitoring()?.watch)),
    ...(instance && visibleUserConfig(cluster, instance)),
  };
  const known = await ifKnown(cluster, found);
  return known.ok ? known.value : found;
}

export function registerInstanceDetails(
  app: FastifyInstance,
  deps: { clusters: Clusters; now(): number },
): void {
  const base = '/api/clusters/:cluster/projects/:project/instances/:instance';
  app.get(
    base,
    routeOptions(
      'Get the state, status spans and events of an instance',
      InstanceParams,
      RangeQuery,
      InstanceHistory,
    ),
    (request, reply) => {
      const [ref, { range }] = [refOf(request.params), RangeQuery.parse(request.query)];
      return sendLiveOrHistorical<InstanceHistory>(request, reply, deps, {
        live: (cluster, nowMs) => liveHistory(cluster, ref, range, nowMs),
        async past(cluster, atMs) {
          const found = await cluster.history.instance(ref, range, atMs);
          return found.ok ? ifKnown(cluster, withDecision(cluster, found.value)) : found;
        },
        unknown: ({ key }) => unknownInstance(ref, key),
      });
    },
  );
  app.get(
    `${base}/series`,
    routeOptions(
      'Get the usage of an instance over up to 30 days',
      InstanceParams,
      ChartQuery,
      InstanceSeries,
    ),
    (request, reply) => {
      const [ref, range] = [refOf(request.params), chartRangeOf(request.query)];
      return sendLiveOrHistorical<InstanceSeries>(request, reply, deps, {
        live: () => null,
        past: ({ history }, atMs) => history.instanceSeries(ref, range, atMs),
      });
    },
  );
  app.get(
    '/api/clusters/:cluster/instance-usage',
    routeOptions(
      'List the usage of running instances, and the sizes of stopped ones',
      ClusterParams,
      UsageQuery,
      InstanceUsageResponse,
    ),
    (request, reply) => {
      const { member } = UsageQuery.parse(request.query);
      return sendLiveOrHistorical<InstanceUsageResponse>(request, reply, deps, {
        live: ({ members }, nowMs) =>
          member === undefined || members.detail(member) !== undefined
            ? members.usage.list(nowMs, member)
            : undefined,
        past: ({ history }, atMs) => history.usage(atMs, member),
        unknown: ({ key }) => unknownMember(member ?? '', key),
      });
    },
  );
}
