import { percentOf } from '~domain/resources/usage.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import { Fact } from '#web/core/components/FactList.tsx';
import { DatedValue } from '#web/core/components/time/DatedValue.tsx';
import { formatBytes } from '#web/lib/text/units.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** With `pool`, the figures are those of the whole pool, and say nothing about this instance. */
function labelOf(path: string, pool: string | undefined): string {
  if (pool !== undefined) return `All of pool ${pool}, at ${path}`;
  return path === '/' ? 'Root disk' : path;
}

export function DisksFact({
  usage: { disks, observedAtMs },
  nowMs,
}: {
  usage: InstanceUsage;
  nowMs: number;
}) {
  if (disks === undefined) return null;
  return (
    <Fact label="Disks">
      <ul className="flex flex-col gap-1">
        {disks.map(({ path, totalBytes, availableBytes, pool }) => (
          <li key={path} className="wrap-anywhere">
            <UntrustedText text={labelOf(path, pool)} />
            <span className="block text-sm text-soft">
              <DatedValue atMs={observedAtMs} poll={{ everyMs: MINUTE_MS }} nowMs={nowMs}>
                {percentOf(1 - availableBytes / totalBytes)}% of {formatBytes(totalBytes)},{' '}
                {formatBytes(availableBytes)} left
              </DatedValue>
            </span>
          </li>
        ))}
      </ul>
    </Fact>
  );
}
