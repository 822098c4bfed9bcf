/** The delays that the manual promises with the default settings. Change one only together with the manual. */

/** The truth is sampled once a second. */
export const TICK_MS = 1000;
/** configuration.md: the interval of polls and probes. */
export const POLL_MS = 2000;
/** dashboard.md, Cluster status: data is current for three poll intervals. */
export const FRESH_MS = 3 * POLL_MS;
/** problems.md, Members. */
const HEARTBEAT_MS = 10_000;
/** dashboard.md, Member status: the server's own status lags by up to 30 s. */
export const SERVER_STATUS_MS = 30_000 + FRESH_MS;
/** problems.md: `database-silent`. Until then, a partition of voters looks like an election. */
export const ELECTION_MS = 60_000;
/** incidents.md, Problems: elections and role changes can follow an outage for a minute. */
export const AFTERMATH_MS = 60_000;
/** The data gap of a killed process starts with its last record. */
export const LAST_RECORD_MS = 10_000 + POLL_MS;

/** instances.md, Problems: `instance-stopped`. */
export const INSTANCE_EVENT_MS = 2000 + FRESH_MS;
/** instances.md, Problems: a virtual machine on LXD is given this long to reboot. */
export const GUEST_REBOOT_MS = 15_000 + FRESH_MS;
/** instances.md, Problems: `instance-not-restarted`. A member is back with its first heartbeat. */
export const INSTANCE_BOOT_MS = HEARTBEAT_MS + 30_000 + FRESH_MS;
/** instances.md, Missed events. */
export const INSTANCE_POLL_MS = 120_000;
/** instances.md, Reduced coverage: the longest delay between attempts to subscribe to events. */
export const RESUBSCRIBE_MS = 30_000 + FRESH_MS;
/** instances.md, When a problem ends. */
export const RESTART_LOOP_MS = 300_000;

/** dashboard.md, Metrics. */
export const POOL_USAGE_MS = 10_000 + FRESH_MS;
export const POOL_USAGE_LXD_5_0_MS = 60_000 + FRESH_MS;
/** dashboard.md, Unavailable pools and networks: the checks of a healthy and of an affected member. */
export const POOL_CHECK_MS = 600_000 + FRESH_MS;
export const POOL_RECHECK_MS = 15_000 + FRESH_MS;

/** incidents.md: `alerts.after`, and the few seconds in which changes share a notification. */
export const ALERT_MS = 15_000 + FRESH_MS;
export const POOL_FULL_ALERT_MS = 60_000 + FRESH_MS;
/** incidents.md, Flapping. */
export const STABLE_MS = 600_000;
/** alerts.md, Delivery. */
export const MAX_RETRY_MS = 300_000;

/** The slowest poll finds the recovery, which must then last for `alerts.after`. */
export const RECOVERY_MS = SERVER_STATUS_MS + INSTANCE_POLL_MS + ALERT_MS;
