/** Takes one sample per minute of the usage of every running instance. */

import { MINUTE_MS } from '../../domain/time.ts';
import type { InstanceUsage } from '../../wire/instance-usage.ts';
import type { UsageSample } from '../store.ts';

export type UsageSource = {
  freshMembers(nowMs: number): string[];
  readings(members: readonly string[], nowMs: number): InstanceUsage[];
};

/**
 * The returned function gives the samples of the members that have none for the current minute. Sampling by
 * the clock avoids the holes that the jitter of the polls would leave.
 */
export function createUsageSampler(source: UsageSource | undefined): (nowMs: number) => UsageSample[] {
  let minuteMs = 0;
  const sampled = new Set<string>();
  return (nowMs) => {
    if (source === undefined) return [];
    const atMs = Math.floor(nowMs / MINUTE_MS) * MINUTE_MS;
    if (atMs !== minuteMs) sampled.clear();
    minuteMs = atMs;
    const due = source.freshMembers(nowMs).filter((member) => !sampled.has(member));
    for (const member of due) sampled.add(member);
    return source
      .readings(due, nowMs)
      .map(({ observedAtMs: _observed, disks: _disks, ...reading }) => ({ ...reading, atMs }));
  };
}
