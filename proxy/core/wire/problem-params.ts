/**
 * The values that the sentences of a problem need, by the kinds that use them. They are parsed with the record, so
 * code reads them as typed fields.
 */

import * as z from 'zod/mini';

/** Any parameter can be absent or null. */
const param = <T extends z.ZodMiniType>(type: T) => z.exactOptional(z.nullable(type));
const NAMES = z.array(z.string());
const [text, number, flag, names] = [param(z.string()), param(z.number()), param(z.boolean()), param(NAMES)];

/** `instance-stopped`, `instance-not-restarted`, `instance-error`, `instance-frozen` and `instance-restart-loop`. */
const INSTANCE = {
  cause: text,
  causeMember: text,
  failed: param(z.union([z.boolean(), NAMES])),
  operation: text,
  requestor: text,
  error: text,
  needs: text,
  needsKind: text,
  fullPool: text,
  isVm: flag,
  noAutostart: flag,
  /** Why the server could not start the instance at boot. */
  startError: text,
  outOfMemory: flag,
  unresponsive: flag,
  /** Set on an ended problem while a new stop of its instance is being judged. */
  isInDoubt: flag,
  /** Set on a flapping problem if its instance or member was removed or renamed after the last recovery. */
  isUnlisted: flag,
  /** Who started the instance, or restored or removed the member. */
  by: text,
};

/** The phases of a member's outage, and unfinished work. */
const MEMBER = {
  status: param(z.union([z.string(), z.number()])),
  failure: text,
  run: text,
  isHealed: flag,
  /** Set if the member is evacuated, responds and cannot reach the cluster database. */
  isPartitioned: flag,
  isUnexplained: flag,
  isWithdrawn: flag,
  nextState: text,
  /** The error of a failed evacuation or restore. */
  workError: text,
  isShutdown: flag,
  /** Set while only the daemon is down, and has left its instances running. */
  isDaemonOnly: flag,
  /** `cluster.offline_threshold` during the outage, unless it was the default. Availability depends on it. */
  offlineThresholdMs: number,
  /** Set if the members' clocks were compared, and none is wrong. */
  clocksAgree: flag,
  /** The first code of an outage whose code has changed. */
  beganAs: text,
  /** The code with which the outage was first notified. Only incidents have it, so no wording may depend on it. */
  notifiedAs: text,
};

/** `workload-down` and `rebooted`. Their lists of instances are read with `instancesIn`. */
const WORKLOAD = {
  hostRebooted: flag,
  /** Whether the instances that went down were stopped by an orderly shutdown. */
  wereShutDown: flag,
  isUnclean: flag,
  lastSeenAtMs: number,
  bootAtMs: number,
  /** When Rollcall stopped and started, if it runs on the host. */
  gapFromMs: number,
  gapToMs: number,
  healedAfterMs: number,
  arePendingLocal: flag,
  /** The instance whose `boot.autostart.delay` the pending ones wait for. */
  queuedBehind: text,
};

/** `blocked`. Its lists `waiting` and `outdated` are capped like those of instances. */
const UPGRADE = {
  /** The product and version with which an upgrade ended. */
  version: text,
  /** Set if the upgrade has made no progress for too long. */
  isStalled: flag,
};

/** `cut-off`, `quorum-lost` and `failure-domain`. */
const DATABASE = {
  host: text,
  gateway: text,
  hidden: names,
  /** Set on an unreachable cluster if Rollcall's host has booted without a clean shutdown. */
  crashedHost: text,
  silentHosts: names,
  wasRefused: flag,
  /** `memory-full` has it too. */
  hasOneMember: flag,
  /** A member's outage has it too, with the number of the domain's members as `domainSize`. */
  domain: text,
};

/** Capacity, certificates, recording and the kinds that sensors report. */
const READINGS = {
  id: text,
  percent: number,
  reservedPercent: number,
  /** The reserve that is assumed for a btrfs pool without a measurement. */
  assumedPercent: number,
  isOutOfSpace: flag,
  threshold: number,
  isEstimated: flag,
  isCache: flag,
  hasReplicas: flag,
  /** The instance or volume that stands out in a member's memory or in a pool. It has a growth if it grew most. */
  topInstance: text,
  topVolume: text,
  topBytes: number,
  topAtMs: number,
  topGrowthBytes: number,
  topGrowthMs: number,
  hungPool: text,
  path: text,
  hadSpace: flag,
  address: text,
  certificate: text,
  notAfterMs: number,
  /** The state that a replicator's last successful run has copied. */
  copyAtMs: number,
  reason: text,
  description: text,
  seconds: number,
  condition: text,
  isStale: flag,
  driver: text,
  projects: names,
};

const DECLARED = { ...INSTANCE, ...MEMBER, ...WORKLOAD, ...UPGRADE, ...DATABASE, ...READINGS };
export type ParamName = keyof typeof DECLARED;

export const ProblemParams = z
  .catchall(z.object(DECLARED), z.union([z.string(), z.number(), z.boolean(), z.null(), NAMES]))
  .register(z.globalRegistry, { propertyNames: { type: 'string' } });
export type ProblemParams = z.infer<typeof ProblemParams>;
