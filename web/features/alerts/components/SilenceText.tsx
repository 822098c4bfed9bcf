import { qualifiedName } from '~domain/instances/instance-name.ts';
import { describeRecurrence } from '~domain/text/recurrence.ts';
import type { Silence, SilenceDraft } from '~wire/alerts.ts';
import { useIsStandalone } from '#web/core/components/useIsStandalone.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useClusterName } from './useClusterName.ts';

/** A later time is shown in words. */
const MAX_TIME_MS = Date.UTC(9999, 11, 31);

export function SilenceSubject({ of }: { of: Pick<Silence, 'cluster' | 'member' | 'instance'> }) {
  const nameOf = useClusterName();
  const { cluster, instance } = of;
  // A standalone server is its own only member.
  const member = useIsStandalone(cluster ?? undefined) ? null : of.member;
  const where = cluster === null ? 'all clusters' : nameOf(cluster);
  const subject = instance === undefined ? member : qualifiedName(instance);
  return (
    <>
      <UntrustedText text={subject ?? where} className="font-medium text-ink" />
      {subject !== null && <UntrustedText prefix=" in " text={where} />}
    </>
  );
}

/** The time range of a silence, such as `until 16:00:00 UTC`. The start appears only if it is in the future. */
export function SilencePeriod({
  of: { fromMs = 0, toMs = 0, repeat },
  nowMs,
}: {
  of: Pick<SilenceDraft, 'fromMs' | 'toMs' | 'repeat'>;
  nowMs: number;
}) {
  const zone = useZone();
  const format = (atMs: number): string => formatInstant(atMs, zone, nowMs);
  if (repeat !== undefined) {
    const schedule = describeRecurrence(repeat);
    if (toMs <= nowMs) return schedule;
    return fromMs > nowMs
      ? `${schedule}, next from ${format(fromMs)}`
      : `until ${format(toMs)}, and ${schedule}`;
  }
  if (fromMs > MAX_TIME_MS) return 'from a date after the year 9999';
  const end = toMs > MAX_TIME_MS ? 'indefinitely' : `until ${format(Math.max(toMs, 0))}`;
  return fromMs > nowMs ? `from ${format(fromMs)} ${end}` : end;
}
