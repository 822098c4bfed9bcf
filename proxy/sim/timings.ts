/**
 * Durations at normal simulation speed. They were measured on three-member clusters of LXD 5.0.2 and Incus
 * 6.0.4 by killing, freezing and stopping members while polling each member once per second.
 */
const atSpeedOne = {
  /** One simulated second of a background operation. */
  secondMs: 1000,
  /** A member whose last heartbeat is older than this is Offline (`cluster.offline_threshold`). */
  offlineThresholdMs: 20_000,
  /** The interval between heartbeat rounds, which is half the offline threshold. */
  heartbeatIntervalMs: 10_000,
  /**
   * The leader contacts all members within this time after a heartbeat round starts, then records the results
   * together.
   */
  heartbeatSpreadMs: 3000,
  electionAfterCrashMs: 5000,
  electionAfterFreezeMs: 10_000,
  /** Measured on Incus 7.0.2, where it took 40 to 50 s. */
  electionAfterPartitionMs: 45_000,
  /** Time to transfer leadership after a clean shutdown or on request. */
  handoverMs: 300,
  /** Time from regaining quorum until the database is available. */
  recoveryMs: 1000,
  /** Time from a daemon's start until it responds. */
  startUpMs: 800,
  /** Estimates for a clean shutdown: the time between two quick stops, and from a stop to its power mark. */
  instanceStopMs: 150,
  powerMarkMs: 50,
  /** Time from the last instance's stop until the daemon exits in a clean shutdown. */
  shutdownMs: 500,
  /** How long a daemon that is told to stop waits for its operations (`core.shutdown_timeout`). */
  shutdownTimeoutMs: 300_000,
  /** Estimates of how long LXD reports an instance as Stopped while it reboots itself. */
  containerRebootMs: 1000,
  vmRebootMs: 6000,
  /** How long after its operation the clean stop of a VM can send its event. */
  lateShutdownEventMs: 160,
  /** Estimates for a small VM, and for the instance list of an overloaded server. */
  liveMigrationMs: 6000,
  slowListMs: 20_000,
  /** LXD gives up on the permissions for a list after 3 s. */
  incompleteListMs: 3100,
  metricsCacheMs: 8000,
  evacuationMs: 3000,
  healingIntervalMs: 60_000,
  /** How long a removed member's port is closed while its daemon restarts standalone. */
  replacementMs: 400,
  /**
   * How long a request waits for the database without quorum. The three values apply right after quorum is
   * lost, later on, and to `/1.0/cluster`.
   */
  firstDatabaseErrorMs: 10_500,
  databaseErrorMs: 5000,
  slowDatabaseErrorMs: 20_000,
  /** `firstDatabaseErrorMs` applies to requests that arrive within this time after quorum is lost. */
  firstErrorsForMs: 4000,
  /** Timeout of a request forwarded to a member that is down. */
  forwardErrorMs: 10_000,
  /** How long an instance list waits for each member. */
  instancesTimeoutMs: 30_000,
  pingIntervalMs: 10_000,
  /** How long a finished operation stays listed. */
  operationRetentionMs: 5000,
};

export type Timings = typeof atSpeedOne;

/**
 * The timings for another `cluster.offline_threshold`. A round is spread over its interval, less a margin for the last
 * responses (`Send` in lxd/cluster/heartbeat.go).
 */
export function heartbeatTimings(thresholdS: number): Partial<Timings> {
  const heartbeatIntervalMs = thresholdS * 500;
  const marginMs = atSpeedOne.heartbeatIntervalMs - atSpeedOne.heartbeatSpreadMs;
  return {
    offlineThresholdMs: thresholdS * 1000,
    heartbeatIntervalMs,
    heartbeatSpreadMs: Math.max(atSpeedOne.heartbeatSpreadMs, heartbeatIntervalMs - marginMs),
  };
}

const isTiming = (name: string): name is keyof Timings => name in atSpeedOne;

/** Divides all timings by `speed`. `overrides` contains version-specific values. */
export function timingsAt(speed: number, overrides: Partial<Timings> = {}): Timings {
  const timings = { ...atSpeedOne, ...overrides };
  for (const name of Object.keys(timings).filter(isTiming))
    timings[name] = Math.max(1, Math.round(timings[name] / speed));
  return timings;
}
