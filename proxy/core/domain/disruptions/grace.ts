import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../time.ts';

/** How long Rollcall collects evidence before it decides that an instance is down. */
export const GRACE_MS = {
  /** After a stop event. The server marks a stop as part of a shutdown or evacuation only afterward. */
  stop: 1500,
  /** A list can show a stop before its event arrives. */
  lateEvent: 5 * SECOND_MS,
  /** An instance can be in Error briefly while it starts or stops. */
  error: 10 * SECOND_MS,
  /** Some servers report an instance that reboots from inside as stopped until it has started again. */
  guestReboot: 15 * SECOND_MS,
  /** A server starts instances one after another, and does not announce the last. */
  start: 30 * SECOND_MS,
  /** For an instance that cannot be read although its member is up. */
  unread: 2 * MINUTE_MS,
  /** A host that shuts down still responds while it stops its other instances. */
  shutdown: 5 * MINUTE_MS,
  /** For the operator to restore an evacuated member that is back from a reboot. */
  restore: 15 * MINUTE_MS,
  /** An evacuation or restore that hangs, or whose end was not seen, must not excuse an instance forever. */
  work: HOUR_MS,
} as const;
