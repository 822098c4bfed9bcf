/** Core schemas of `/api`, shared by the proxy and the browser. */
import * as z from 'zod/mini';
import { ClusterView, Delta } from './delta.ts';
import { HistoryPoint } from './history-point.ts';
import { SessionViewer } from './session.ts';
import { Level, Verdict } from './verdict.ts';

export const ClusterSummary = z.object({
  key: z.string(),
  name: z.string(),
  demo: z.boolean(),
  product: z.nullable(z.enum(['lxd', 'incus'])),
  serverVersion: z.nullable(z.string()),
  level: Level,
  sentence: z.string(),
  quorumSentence: z.string(),
  memberCount: z.number(),
  /** The number of members per reported status. */
  statuses: z.record(z.string(), z.number()),
  /** When the member list was last read. Null if it never was. */
  observedAtMs: z.nullable(z.number()),
  rollCallIntervalMs: z.number(),
  /** Labels from the current configuration, such as `site: vienna`. */
  labels: z.optional(z.record(z.string(), z.string())),
  /** Clients refetch changes when this ID changes. Omitted if there are no changes, and for past times. */
  lastChangeId: z.optional(z.number()),
});
export type ClusterSummary = z.infer<typeof ClusterSummary>;

/** Response to `GET /api/clusters`. `nowMs` and all other timestamps use the proxy's clock. */
export const ClustersResponse = z.object({ nowMs: z.number(), clusters: z.array(ClusterSummary) });
export type ClustersResponse = z.infer<typeof ClustersResponse>;

/**
 * `moment` is null for live data. The browser parses this subset of `ClusterResponse`, because it computes
 * the verdict itself.
 */
export const ClusterAtTime = z.extend(ClusterView, { moment: z.nullable(HistoryPoint) });

/**
 * Response to `GET /api/clusters/:cluster`, with the verdict at `snapshot.observedAtMs`. With `?at=`, `seq`
 * is 0, and `changes` and `events` are the latest ones up to that time.
 */
export const ClusterResponse = z.extend(ClusterAtTime, { verdict: Verdict });
export type ClusterResponse = z.infer<typeof ClusterResponse>;

/** The body of every `/api` response with status 400 or higher. `remedy` suggests a fix. */
export const ApiError = z.object({ code: z.string(), message: z.string(), remedy: z.nullable(z.string()) });
export type ApiError = z.infer<typeof ApiError>;

/**
 * The server-sent events of `GET /api/stream?cluster=KEY`, each with JSON data. `hello` is sent first.
 * `clusters` carries the full list whenever it changes. `view` carries a full cluster, initially and whenever
 * the client falls too far behind. `delta` updates that view. `beat` is a heartbeat, and a client that misses
 * three has lost the connection.
 */
export const STREAM_EVENTS = {
  hello: z.object({
    nowMs: z.number(),
    version: z.string(),
    /**
     * The web build that this proxy serves, or null if it serves none. A change means that the open page is
     * outdated.
     */
    build: z.nullable(z.string()),
    beatMs: z.number(),
    /** Omitted if login is disabled. */
    viewer: z.optional(SessionViewer),
  }),
  clusters: ClustersResponse,
  view: z.object({ nowMs: z.number(), cluster: z.string(), view: ClusterView }),
  delta: z.object({ nowMs: z.number(), cluster: z.string(), delta: Delta }),
  beat: z.object({ nowMs: z.number() }),
} as const;
export type StreamEventName = keyof typeof STREAM_EVENTS;
export type StreamEvents = { [Name in StreamEventName]: z.infer<(typeof STREAM_EVENTS)[Name]> };
