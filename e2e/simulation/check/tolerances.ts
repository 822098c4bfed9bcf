/**
 * Every tolerance of the checker, with the setting or the server behavior that causes it. What Rollcall happens to
 * do is not a reason: save a known failure instead.
 */

const MINUTE_MS = 60_000;

// Precision: how far a statement may be from the truth. Beyond this, it must be a bound or "unknown".

/** Simulation: the truth is sampled once a second. */
export const TICK_MS = 1000;
/** Settings: `intervals.rollCall` and `intervals.probe`. */
export const POLL_MS = 2000;
/** Settings: one interval until the next request, one for its timeout and one to confirm the failure. */
export const FRESH_MS = 3 * POLL_MS;
/** Server: heartbeat rounds start every half `cluster.offline_threshold`. */
const HEARTBEAT_MS = 10_000;
/** Server: after an election, the member list is outdated until the first round of heartbeats has ended. */
export const FIRST_ROUND_MS = 3000 + FRESH_MS;
/** Server: a status changes with the first heartbeat round after `cluster.offline_threshold`. */
export const SERVER_STATUS_MS = 20_000 + HEARTBEAT_MS + FRESH_MS;
/** Server: an event and its operation arrive in either order, and a container takes a second to reboot. */
export const INSTANCE_EVENT_MS = 2000 + FRESH_MS;
/** Server: pool usage has no event, and on LXD 5.0 it takes one request per pool and member. */
export const POOL_USAGE_MS = 10_000 + FRESH_MS;
export const POOL_USAGE_LXD_5_0_MS = MINUTE_MS + FRESH_MS;
/** Server: a pool that becomes available again has no event. */
export const POOL_RECHECK_MS = 15_000 + FRESH_MS;

// Deadlines: how long Rollcall may take to notice or notify. They excuse nothing in the record afterward. Where the
// server sends no event, the figure is the polling interval that the manual promises.

/** Server: the election after a partition takes up to 50 s, and looks like a quorum loss until then. */
export const ELECTION_MS = MINUTE_MS;
/** Server: the others relay the events of a member that shuts down for at least `cluster.offline_threshold`. */
export const RELAY_MS = 20_000;
/** Server: elections and role changes can follow an outage. */
export const AFTERMATH_MS = MINUTE_MS;
/** Server: LXD reports the reboot of a VM as a shutdown, until the guest runs again. */
export const GUEST_REBOOT_MS = 15_000 + FRESH_MS;
/** Server: a daemon starts its instances one by one after its first heartbeat, and does not announce the last. */
export const INSTANCE_BOOT_MS = HEARTBEAT_MS + 30_000 + FRESH_MS;
/** Server: events can be lost, some failures have none, and listing the instances loads every member. */
export const INSTANCE_POLL_MS = 2 * MINUTE_MS;
/** Server: the event socket of a stalled member stays open, and only its pings, every 10 s, stop. */
export const RESUBSCRIBE_MS = 30_000 + FRESH_MS;
/** Server: an unavailable pool has no event, and shows only in one request per pool and member. */
export const POOL_CHECK_MS = 10 * MINUTE_MS + FRESH_MS;
/** Settings: `alerts.after`. */
export const ALERT_MS = 15_000 + FRESH_MS;
/** Server: restarts overlap in a routine upgrade, so a short time without service precedes `alerts.after`. */
export const UPGRADE_OUTAGE_MS = MINUTE_MS;
/** Settings: the slowest poll finds the recovery, which must then last for `alerts.after`. */
export const RECOVERY_MS = SERVER_STATUS_MS + INSTANCE_POLL_MS + ALERT_MS;

// Fixed settings: durations that are part of what a problem or a delivery means.

/** incidents.md: a pool must stay full for this long to be notified. */
export const POOL_FULL_ALERT_MS = MINUTE_MS + FRESH_MS;
/** problems.md: how much longer than `alerts.after` the other slow problems must last to be notified. */
export const LONGER_DELAYS_MS: Readonly<Record<string, number>> = {
  'pool-full': MINUTE_MS,
  'instances-unreadable': MINUTE_MS,
  recording: MINUTE_MS,
  'memory-full': 5 * MINUTE_MS,
  slow: 5 * MINUTE_MS,
};
/** instances.md: three restarts in this time are a loop. */
export const RESTART_LOOP_MS = 5 * MINUTE_MS;
/** incidents.md: how long the watched instances of an evacuated member may wait for its restore. */
export const RESTORE_AFTER_REBOOT_MS = 15 * MINUTE_MS;
export const RESTORE_AFTER_UNSEEN_WORK_MS = 60 * MINUTE_MS;
/** incidents.md: flapping ends after this time without a change. */
export const STABLE_MS = 10 * MINUTE_MS;
/** alerts.md: the longest pause between two attempts to deliver a message. */
export const MAX_RETRY_MS = 5 * MINUTE_MS;
/** Settings: the `interval` of the simulation's HTTP check. */
export const CHECK_INTERVAL_MS = 10_000;
/** architecture.md: one request for the state and one for the pool, and one abandoned predecessor of each. */
export const MAX_OUTSTANDING_WORK = 4;
/** Simulation: the time between two OOM kills. */
export const KILL_INTERVAL_MS = 30_000;
/** Server: metrics and missing snapshots have no event, so they are read once a minute. Metrics are also cached. */
const METRICS_MS = 90_000;
const SNAPSHOTS_MS = 70_000;

type QuietTimes = { earliestMs: number; reportedWithinMs: number; resolvedWithinMs: number };

const FULL: QuietTimes = {
  earliestMs: 5 * MINUTE_MS,
  reportedWithinMs: 5 * MINUTE_MS + 2 * METRICS_MS,
  resolvedWithinMs: METRICS_MS,
};

/** problems.md, Quiet failures: how long each symptom must last, plus the time to read it. */
export const QUIET_TIMES = {
  'check-failing': {
    earliestMs: 2 * MINUTE_MS,
    reportedWithinMs: 2 * MINUTE_MS + 2 * CHECK_INTERVAL_MS + FRESH_MS,
    resolvedWithinMs: MINUTE_MS + 2 * CHECK_INTERVAL_MS + FRESH_MS,
  },
  'operation-stuck': {
    earliestMs: 30 * MINUTE_MS,
    reportedWithinMs: 32 * MINUTE_MS + FRESH_MS,
    resolvedWithinMs: 2 * MINUTE_MS + FRESH_MS,
  },
  'clock-skew': {
    earliestMs: 5 * MINUTE_MS,
    reportedWithinMs: 5 * MINUTE_MS + 20_000 + FRESH_MS,
    resolvedWithinMs: 10_000 + FRESH_MS,
  },
  'snapshot-overdue': {
    // The limit of 4 min counts from the last snapshot, which can be a minute older than the fault.
    earliestMs: 3 * MINUTE_MS,
    reportedWithinMs: 4 * MINUTE_MS + SNAPSHOTS_MS,
    resolvedWithinMs: MINUTE_MS + SNAPSHOTS_MS,
  },
  'oom-kills': {
    earliestMs: 2 * KILL_INTERVAL_MS,
    reportedWithinMs: 3 * METRICS_MS,
    resolvedWithinMs: 15 * MINUTE_MS + 2 * METRICS_MS,
  },
  'instance-memory-full': FULL,
  'instance-disk-full': FULL,
  'pool-unreadable': {
    // The 2 min count from the last reading, which can be a minute older than the fault.
    earliestMs: MINUTE_MS,
    reportedWithinMs: 150_000,
    resolvedWithinMs: 2 * FRESH_MS,
  },
} satisfies Record<string, QuietTimes>;
