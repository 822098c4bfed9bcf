/**
 * Checks whether a member's entry in the member list has changed. This is a hot path that runs for every
 * member on every update.
 */

import type { Member } from '#core/wire/snapshot.ts';

/**
 * Every member field except the probe and the metrics, which change far more often. Accessor functions are
 * ten times faster than a loop over key names.
 */
const LISTED_FIELDS: readonly ((member: Member) => unknown)[] = /* @__PURE__ */ Object.values({
  server_name: (member) => member.server_name,
  url: (member) => member.url,
  database: (member) => member.database,
  status: (member) => member.status,
  message: (member) => member.message,
  architecture: (member) => member.architecture,
  roles: (member) => member.roles,
  failure_domain: (member) => member.failure_domain,
  description: (member) => member.description,
  config: (member) => member.config,
  groups: (member) => member.groups,
  statusSince: (member) => member.statusSince,
  evacuatedBy: (member) => member.evacuatedBy,
  maintenance: (member) => member.maintenance,
  leftRunning: (member) => member.leftRunning,
  evacuatedAtShutdown: (member) => member.evacuatedAtShutdown,
  disruption: (member) => member.disruption,
  host: (member) => member.host,
  pendingReboot: (member) => member.pendingReboot,
  unavailable: (member) => member.unavailable,
  awaitsCheck: (member) => member.awaitsCheck,
  upgrade: (member) => member.upgrade,
} satisfies Record<Exclude<keyof Member, 'probe' | 'vitals'>, (member: Member) => unknown>);
const withoutProbeAndMetrics = (member: Member) => ({ ...member, probe: null, vitals: null });

/** Deep equality for plain JSON values whose keys are in the same order. */
export const jsonEqual = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** Compares by reference first, because unchanged values are usually the same objects. */
export const hasSameListing = (previous: Member, current: Member): boolean =>
  previous === current ||
  LISTED_FIELDS.every((part) => part(previous) === part(current)) ||
  jsonEqual(withoutProbeAndMetrics(previous), withoutProbeAndMetrics(current));
