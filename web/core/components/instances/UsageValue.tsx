import type { ReactNode } from 'react';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import { useAt } from '#web/core/url/at.tsx';
import { formatBytes, formatCpu } from '#web/lib/text/units.ts';
import { Unknown } from '../FactList.tsx';
import { DatedValue } from '../time/DatedValue.tsx';

export type UsageMetric = 'cpu' | 'memory';

/** Usage is read once a minute, and stored at a lower resolution. */
const LIVE = { everyMs: MINUTE_MS };
const STORED = { everyMs: 5 * MINUTE_MS };

export const usageOf = (usage: InstanceUsage, metric: UsageMetric): number | null =>
  metric === 'cpu' ? usage.cpuCores : usage.memoryBytes;

type UsageValueProps = { usage: InstanceUsage | undefined; metric: UsageMetric; nowMs: number };

/** An instance's CPU or memory usage, dimmed once it is stale. */
export function UsageValue({ usage, metric, nowMs }: UsageValueProps) {
  const value = usage === undefined ? null : usageOf(usage, metric);
  if (usage === undefined || value === null) return <Unknown />;
  return (
    <DatedUsage usage={usage} nowMs={nowMs}>
      {metric === 'cpu' ? formatCpu(value) : formatBytes(value)}
    </DatedUsage>
  );
}

type DatedUsageProps = { usage: InstanceUsage; nowMs: number; children: ReactNode };

/** Dims a value of this reading once it is stale. */
export function DatedUsage({ usage, nowMs, children }: DatedUsageProps) {
  return (
    <DatedValue atMs={usage.observedAtMs} poll={useAt() === 'live' ? LIVE : STORED} nowMs={nowMs}>
      {children}
    </DatedValue>
  );
}
