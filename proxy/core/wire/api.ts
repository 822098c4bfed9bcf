/** Core schemas of `/api`, shared by the proxy and the browser. */

import * as z from 'zod/mini';
import { Assessment, ProblemSummary } from './briefing.ts';
import { ClusterView, Delta } from './delta.ts';
import { HistoryPoint } from './history-point.ts';
import { LiveIncident } from './incident.ts';
import { MaintenanceSummary } from './maintenance-summary.ts';
import { OwnHost } from './own-host.ts';
import { SessionViewer } from './session.ts';
import { Level, ReasonCode } from './verdict.ts';

/** `state` is the worse of the reported status and the probe result. */
const ListedMember = z.object({
  name: z.string(),
  state: z.enum(['online', 'offline', 'evacuated', 'attention', 'unknown']),
});
export type ListedMember = z.infer<typeof ListedMember>;

/** The members of one failure domain, by name. A large cluster lists only some, and counts the rest by state. */
export const MemberGroup = z.object({
  domain: z.string(),
  members: z.array(ListedMember),
  omitted: z.exactOptional(z.array(z.object({ state: ListedMember.shape.state, count: z.number() }))),
});
export type MemberGroup = z.infer<typeof MemberGroup>;

/** The totals of the members that respond. A figure is null unless it is current. */
export const ClusterUsage = z.object({
  running: z.nullable(z.number()),
  loadPercent: z.nullable(z.number()),
  memoryPercent: z.nullable(z.number()),
  /** The usage of the fullest storage pool. */
  poolPercent: z.nullable(z.number()),
});
export type ClusterUsage = z.infer<typeof ClusterUsage>;

export const ClusterSummary = z.object({
  key: z.string(),
  name: z.string(),
  demo: z.boolean(),
  product: z.nullable(z.enum(['lxd', 'incus'])),
  serverVersion: z.nullable(z.string()),
  level: Level,
  sentence: z.string(),
  /** The problem or maintenance with which `sentence` begins. Omitted if there is none. */
  leadingReason: z.exactOptional(z.object({ code: ReasonCode, text: z.string() })),
  quorumSentence: z.string(),
  /** How many more voters may fail. Set only while a member is missing and the database still works. */
  spareVoters: z.exactOptional(z.number()),
  memberCount: z.number(),
  /** Set for a server that is not clustered. A cluster with one member does not have it. */
  standalone: z.exactOptional(z.literal(true)),
  /** The number of members in each status, as reported by the cluster. */
  statuses: z.record(z.string(), z.number()),
  memberGroups: z.exactOptional(z.array(MemberGroup)),
  usage: z.exactOptional(ClusterUsage),
  /** The faults, in the order of attention. An unknown status counts as one once an incident includes it. */
  problems: z.exactOptional(z.array(ProblemSummary)),
  /** The number of faults that `problems` omits. */
  omittedProblems: z.exactOptional(z.number()),
  /** When the member list was last read. Null if it never was. */
  observedAtMs: z.nullable(z.number()),
  rollCallIntervalMs: z.number(),
  /** Set only for a time before the history. It is the time of the first record, or null if there is none. */
  firstRecordMs: z.exactOptional(z.nullable(z.number())),
  /** Labels from the current configuration, such as `site: vienna`. */
  labels: z.optional(z.record(z.string(), z.string())),
  /**
   * The ID of the latest change. Clients refetch the change list when it differs. Omitted if there are no
   * changes or the data is historical.
   */
  lastChangeId: z.optional(z.number()),
  /** The open incident. Omitted if there is none or the data is historical. */
  incident: z.exactOptional(LiveIncident),
  /** The member that Rollcall runs on, if it is one of this cluster. */
  ownHost: z.exactOptional(OwnHost),
  /** The active rolling maintenance run. */
  maintenanceRun: z.exactOptional(MaintenanceSummary),
});
export type ClusterSummary = z.infer<typeof ClusterSummary>;

/** Response to `GET /api/clusters`. `nowMs` and all other timestamps use the proxy's clock. */
export const ClustersResponse = z.object({ nowMs: z.number(), clusters: z.array(ClusterSummary) });
export type ClustersResponse = z.infer<typeof ClustersResponse>;

/**
 * Response to `GET /api/clusters/:cluster`. The verdict is computed for the time of the snapshot. For a
 * historical request (`?at=`), `seq` is 0 and the lists of changes and events end at that time. `moment` is null
 * for live data.
 */
export const ClusterResponse = z.extend(ClusterView, {
  moment: z.nullable(HistoryPoint),
  ...Assessment.shape,
});
export type ClusterResponse = z.infer<typeof ClusterResponse>;

/** The body of every `/api` response with status 400 or higher. `remedy` suggests a fix. */
export const ApiError = z.object({ code: z.string(), message: z.string(), remedy: z.nullable(z.string()) });
export type ApiError = z.infer<typeof ApiError>;

/** The IDs of the requests that Rollcall is working on, from their `X-Rollcall-Request` header. Omitted if there are none. */
const Working = z.optional(z.array(z.string()));

/**
 * The server-sent events of `GET /api/stream?cluster=KEY`. All payloads are JSON.
 * - `hello` is the first event.
 * - `clusters` contains the cluster list and is sent whenever it changes.
 * - `view` contains the full cluster state. It is sent initially and when the client falls too far behind.
 * - `delta` contains an incremental update to that state.
 * - `beat` is a heartbeat. A client that misses three has lost the connection.
 */
export const STREAM_EVENTS = {
  hello: z.object({
    nowMs: z.number(),
    version: z.string(),
    /**
     * Identifies the web app build that the proxy serves, or null if it serves none. If it changes, the open
     * page is outdated.
     */
    build: z.nullable(z.string()),
    beatMs: z.number(),
    /** The logged-in user. Omitted if login is disabled. */
    viewer: z.optional(SessionViewer),
    /** Set while the configuration on disk is not in use. `/api/settings` has the reason. */
    reloadProblemAtMs: z.optional(z.number()),
    working: Working,
  }),
  clusters: ClustersResponse,
  view: z.object({ nowMs: z.number(), cluster: z.string(), view: ClusterView, assessment: Assessment }),
  delta: z.object({
    nowMs: z.number(),
    cluster: z.string(),
    delta: Delta,
    /** Omitted if unchanged. */
    assessment: z.exactOptional(Assessment),
  }),
  beat: z.object({ nowMs: z.number(), reloadProblemAtMs: z.optional(z.number()), working: Working }),
} as const;
export type StreamEventName = keyof typeof STREAM_EVENTS;
export type StreamEvents = { [Name in StreamEventName]: z.infer<(typeof STREAM_EVENTS)[Name]> };
