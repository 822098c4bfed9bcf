/** Takes one sample per minute of the usage of every instance, and keeps the final reading of one that stops. */

import { instanceId } from '#core/domain/instances/instance.ts';
import { NOT_RUNNING } from '#core/domain/resources/sizes.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { UsageSample } from '../store.ts';

export type UsageSource = {
  freshMembers(nowMs: number): string[];
  readings(members: readonly string[], nowMs: number): InstanceUsage[];
  stopped(members: readonly string[], nowMs: number): InstanceUsage[];
  /** Returns the same array until the member's readings or instances change. */
  ongoing(member: string): readonly InstanceUsage[];
  /** Returns the same array until a size changes. The `member` of a shared volume is empty. */
  volumes?(): readonly InstanceUsage[];
};

const minuteOf = (atMs: number): number => Math.floor(atMs / MINUTE_MS) * MINUTE_MS;

const sampleOf = (
  { observedAtMs: _observed, disks: _disks, sizeAtMs: _sizeAt, isOnZfs: _isOnZfs, ...reading }: InstanceUsage,
  atMs: number,
): UsageSample => ({
  ...reading,
  atMs,
});

/**
 * The returned function gives the samples of the members that have none for the current minute. Sampling by
 * the clock avoids the holes that the jitter of the polls would leave.
 *
 * A reading would be lost if its instance or member failed before the next minute, so that one is stored in the minute
 * in which it was taken. Either way, the sample of the minute of a fault is from before the fault.
 */
export function createUsageSampler(source: UsageSource | undefined): (nowMs: number) => UsageSample[] {
  let minuteMs = 0;
  const sampled = new Set<string>();
  let ongoing = new Map<string, readonly InstanceUsage[]>();
  let volumes: readonly InstanceUsage[] = [];
  return (nowMs) => {
    if (source === undefined) return [];
    const fresh = source.freshMembers(nowMs);
    const previous = ongoing;
    ongoing = new Map(fresh.map((member) => [member, source.ongoing(member)]));
    const finals = [...previous]
      .flatMap(([member, readings]) => endedSince(readings, ongoing.get(member) ?? []))
      .map((reading) => sampleOf(reading, minuteOf(Math.min(reading.observedAtMs, nowMs))));
    const atMs = minuteOf(nowMs);
    const earlierVolumes = volumes;
    volumes = source.volumes?.() ?? volumes;
    const firstSizes = [
      ...[...previous].flatMap(([member, readings]) => sizedSince(readings, ongoing.get(member) ?? [])),
      ...sizedSince(earlierVolumes, volumes),
    ];
    if (atMs !== minuteMs) sampled.clear();
    minuteMs = atMs;
    const due = (fresh.length > 0 ? [...fresh, ''] : []).filter((member) => !sampled.has(member));
    for (const member of due) sampled.add(member);
    const current = [
      ...firstSizes,
      ...source.readings(due, nowMs),
      ...source.stopped(due, nowMs),
      ...(due.length > 0 ? volumes.filter(({ member }) => due.includes(member)) : []),
    ];
    return [...finals, ...current.map((reading) => sampleOf(reading, atMs))];
  };
}

/** A first size is stored at once, because growth counts from it and a full pool can replace it within the minute. */
function sizedSince(before: readonly InstanceUsage[], after: readonly InstanceUsage[]): InstanceUsage[] {
  if (before === after) return [];
  const sized = new Set(before.flatMap((each) => (each.sizeBytes === undefined ? [] : instanceId(each))));
  return after.flatMap(({ project, name, member, observedAtMs, sizeBytes, sizeMeasure }) =>
    sizeBytes === undefined || sized.has(instanceId({ project, name }))
      ? []
      : {
          project,
          name,
          member,
          observedAtMs,
          ...NOT_RUNNING,
          sizeBytes,
          ...(sizeMeasure && { sizeMeasure }),
        },
  );
}

function endedSince(before: readonly InstanceUsage[], after: readonly InstanceUsage[]): InstanceUsage[] {
  if (before === after) return [];
  const ids = new Set(after.map(instanceId));
  return before.filter((reading) => !ids.has(instanceId(reading)));
}
