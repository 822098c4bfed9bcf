/**
 * The times that follow from how LXD, Incus and Ceph behave, each with its source. Paths are in LXD 6.9, and
 * measurements are from clusters of three members with default settings. Where a value differs from its source,
 * the difference is Rollcall's margin. Rollcall's own intervals and deadlines stay beside their code, and its
 * waits for evidence are in `disruptions/grace.ts`.
 */

import type { ClusterIdentity } from '../wire/snapshot.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from './time.ts';

// Heartbeats

/** The default of `cluster.offline_threshold` (`DefaultOfflineThreshold` in lxd/db/node.go). */
export const DEFAULT_OFFLINE_THRESHOLD_S = 20;
/** Half of the default threshold (`heartbeatInterval` in lxd/cluster/heartbeat.go). */
export const HEARTBEAT_INTERVAL_MS = 10 * SECOND_MS;
/**
 * The cluster reports a dead member as Offline within this time. Measured: 7 to 13 s on LXD 5.0.2, and up to
 * 21 s after a shutdown began on 5.21.7 and 6.9.
 */
const OFFLINE_WITHIN_MS = 32 * SECOND_MS;
/**
 * How long a recovered member may still be reported as Offline, because the leader records heartbeats at the
 * end of a round. Measured: 4 to 15 s on LXD 6.9.
 */
export const NEXT_HEARTBEAT_MS = 30 * SECOND_MS;
/**
 * A member is unreachable for longer than this before it is healed. The offline threshold must exceed it, and
 * the healing threshold is never lower (lxd/cluster/config/config.go).
 */
export const EARLIEST_HEALING_MS = 10 * SECOND_MS;
/** The leader assigns votes after a heartbeat round (`handleHeartbeatClusterRoleChanges` in lxd/daemon.go). */
export const VOTE_GRACE_MS = MINUTE_MS;

/**
 * How much longer two heartbeat rounds take than with the default threshold, which the times in this file assume. A
 * lower threshold shortens no wait. Measured with 120 s on LXD 6.9: Online for 78 s after a stop, and Offline for 77 s
 * after the return.
 */
export const heartbeatLagMs = ({
  offlineThresholdMs = 0,
}: Pick<ClusterIdentity, 'offlineThresholdMs'>): number =>
  Math.max(0, offlineThresholdMs - DEFAULT_OFFLINE_THRESHOLD_S * SECOND_MS);

/** A dead member becomes Offline within the cluster's threshold and one more round. */
export const offlineWithinMs = (cluster: Pick<ClusterIdentity, 'offlineThresholdMs'>): number =>
  OFFLINE_WITHIN_MS + 1.5 * heartbeatLagMs(cluster);

// Operations

/** How long an operation can be read after its end (`done` in internal/server/operations/operations.go of Incus 7.8). */
export const FINISHED_OPERATION_MS = 5 * SECOND_MS;

// Elections

/** Most elections end within this time. Measured: 3 s on LXD 5.21.7, and 5 to 6 s on 6.9. */
export const ROUTINE_ELECTION_MS = 15 * SECOND_MS;
/**
 * A database outage that lasts longer is not just an election. Measured with a frozen leader: up to 20 s on
 * LXD 6.9, and 30 s on Incus 6.0.4.
 */
export const ELECTION_LIMIT_MS = MINUTE_MS;
/**
 * Member lists are stale until a new leader's first heartbeats. One that still looks stale after this long is
 * accepted. Measured: 3 s on LXD 5.0.2, and 5 s on Incus 6.0.4.
 */
export const STALE_VIEW_LIMIT_MS = 30 * SECOND_MS;
/**
 * The time to elect a leader, record heartbeats and assign roles. Measured with a frozen leader: 35 s until
 * the statuses were correct on Incus 6.0.4.
 */
export const HANDOVER_MS = MINUTE_MS;
/**
 * The server waits 30 s for its database (`contextTimeout` in lxd/daemon.go), even if its client has left.
 * Measured without quorum: an error after 10 or 20 s on LXD 6.9, but at first over 60 s on Incus 6.0.4.
 */
export const DATABASE_DEADLINE_MS = 35 * SECOND_MS;

// Upgrades

/** Most daemons are replaced within this time. Measured: 6 to 11 s from LXD 5.21.7 to 6.9, and up to 9 s on Incus 7. */
export const ROUTINE_RESTART_MS = 20 * SECOND_MS;
/**
 * How long an upgrade explains that the cluster serves nothing. The limit is Rollcall's choice:
 * with the default alert delay, a longer outage is notified within a minute.
 */
export const UPGRADE_PAUSE_MS = 30 * SECOND_MS;
/** A restart can date an upgrade that shows this much later, which allows for the migration of a large database. */
export const UPGRADE_RESTART_MS = 10 * MINUTE_MS;
/** The snap queues its refresh within this time (lxd/cluster/upgrade.go). Measured: 15 to 41 s from 5.21.7 to 6.9. */
export const SNAP_FOLLOWS_MS = MINUTE_MS;
/** It then has to be downloaded. The limit is Rollcall's choice, and a member that takes longer needs an operator. */
export const UPGRADE_STALL_MS = 3 * MINUTE_MS;

// Clocks

/** A member warns if its clock is further from the leader's (`heartbeatHandler` in lxd/daemon.go). */
export const SKEW_WARNING_MS = 5 * SECOND_MS;
/**
 * Events and operations carry the time of their member, which may differ this much from that of Rollcall or
 * another member. The value is Rollcall's choice, because the server only warns.
 */
export const CLOCK_SKEW_MS = MINUTE_MS;

// Connections

/**
 * The server closes idle connections after 30 s (`restServer` in lxd/api.go). Closing first avoids sending a
 * request on one that it is closing.
 */
export const IDLE_TIMEOUT_MS = 25 * SECOND_MS;
/** The server pings each event socket this often (`pingInterval` in lxd/events/connections.go). */
export const EVENT_PING_INTERVAL_MS = 10 * SECOND_MS;

// Instances and operations

/**
 * After this time, LXD filters a list by the permissions that it has found so far, and reports success. That is the
 * default deadline of OpenFGA's ListObjects (`getPermissionChecker` in lxd/auth/drivers/openfga.go).
 */
export const PERMISSION_LOOKUP_MS = 3 * SECOND_MS;
/** Two closer readings may be the same, because metrics are cached for 8 s (lxd/api_metrics.go). */
export const DISTINCT_METRICS_MS = 10 * SECOND_MS;
/** An instance that started more recently may be missing from the metrics, because of the same cache. */
export const FIRST_METRICS_MS = 30 * SECOND_MS;
/** A forced stop first gives a container 5 s to freeze (`Stop` in lxd/instance/drivers/driver_lxc.go). */
export const FORCED_STOP_MS = 10 * SECOND_MS;
/** The server checks its snapshot schedules once a minute (lxd/instance.go). */
export const SCHEDULE_SLACK_MS = 2 * MINUTE_MS;
/**
 * LXD 6 lists bulk operations for a day after they end (`PruneExpiredOperations` in lxd/operations/linux.go).
 * The extra hour allows for clock skew and delayed writes.
 */
export const OPERATION_LISTED_MS = 25 * HOUR_MS;

// Ceph

/**
 * The server allows 10 s for measuring a Ceph volume, and then responds without its size (`GetVolumeUsage` in
 * lxd/storage/drivers/driver_ceph_volumes.go).
 */
export const INSPECTION_DEADLINE_MS = 20 * SECOND_MS;
/** A manager collects its metrics this often (the default of Ceph's `mgr/prometheus/scrape_interval`). */
export const CEPH_INTERVAL_MS = 15 * SECOND_MS;
