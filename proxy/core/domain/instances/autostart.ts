/** Finds out why a member that has booted has not started an instance. See `instancesStart` in lxd/instances.go. */

import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { abridge } from '../text/abridge.ts';
import { missingResource } from './instance-problems.ts';
import { isRunningStatus } from './instance.ts';

/** LXD 6 has reworded the type. See `InstanceAutostartFailure` in lxd/db/warningtype/warning_type.go. */
const AUTOSTART_FAILURE = /^Failed (?:to autostart|autostarting) instance$/;

/** A message quotes up to three errors, and Discord allows 2,000 characters. */
const MAX_ERROR_CHARS = 300;

const isAbout = ({ type, project, entity_url, location }: Warning, instance: Instance): boolean =>
  AUTOSTART_FAILURE.test(type) &&
  project === instance.project &&
  location === instance.location &&
  entity_url.split('?')[0] === `/1.0/instances/${encodeURIComponent(instance.name)}`;

/**
 * Only a warning has the error, because the instance's log is often empty. It stays open after a manual start, so it
 * counts only if it is newer than the last start, the stop and the boot. `known` are the failures that Rollcall knows
 * of otherwise, which outlive a warning that is deleted.
 */
export function failedStartOf(
  { since, lastRunningAtMs = since.atMs }: Pick<InstanceProblem, 'since' | 'lastRunningAtMs'>,
  known: readonly InstanceProblem['failedStart'][],
  {
    instance,
    host,
    warnings,
  }: { instance: Instance; host: Member | undefined; warnings: readonly Warning[] },
): InstanceProblem['failedStart'] {
  const warning = warnings.find((each) => isAbout(each, instance));
  const warned = warning && {
    atMs: warning.lastSeenAtMs ?? 0,
    error: abridge(warning.last_message.replaceAll(/\s+/g, ' ').trim(), MAX_ERROR_CHARS),
  };
  const [found] = [...known, warned].filter((each) => each !== undefined).toSorted((a, b) => b.atMs - a.atMs);
  const earliestMs = Math.max(
    Math.min(lastRunningAtMs, since.afterMs ?? since.atMs),
    instance.lastUsedAtMs ?? 0,
    host?.host?.bootAtMs ?? 0,
  );
  return instance.status === 'Stopped' && found?.error && found.atMs >= earliestMs ? found : undefined;
}

/** Returns the instance among `hosted` whose `boot.autostart.delay` all of `pending` are waiting for. */
export function delayingInstance(
  pending: readonly (MonitoredInstance | undefined)[],
  hosted: readonly Instance[],
  host: Member | undefined,
  { cluster, warnings, observedAtMs: nowMs }: ClusterSnapshot,
): Instance | undefined {
  const outage = host?.disruption?.outage;
  if (!outage?.restarted) return undefined;
  const willStart = (instance: MonitoredInstance | undefined): boolean =>
    instance?.status === 'Stopped' &&
    !instance.placement?.noAutostart &&
    // Incus 7 starts the others first. See `bulkStartInstances` in cmd/incusd/instances.go.
    (cluster.product !== 'incus' || instance.placement?.hasBootOrder === true) &&
    missingResource(instance, host) === undefined &&
    failedStartOf(outage, [], { instance, host, warnings }) === undefined;
  const delaying = hosted.find(({ status, lastUsedAtMs, autostartDelayS }) => {
    if (!isRunningStatus(status) || lastUsedAtMs === null || autostartDelayS === undefined) return false;
    const nextStartAtMs = lastUsedAtMs + autostartDelayS * 1000 + GRACE_MS.lateEvent;
    return lastUsedAtMs > outage.since.atMs && nowMs < nextStartAtMs;
  });
  return delaying && pending.every(willStart) ? delaying : undefined;
}
