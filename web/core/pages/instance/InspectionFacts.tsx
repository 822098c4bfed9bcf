import type { ReactNode } from 'react';
import { addressesOf } from '~domain/instances/instance.ts';
import type { SnapshotSummary } from '~wire/inspection.ts';
import type { Instance } from '~wire/instance.ts';
import { Fact, Unknown } from '#web/core/components/FactList.tsx';
import { RelativeTime } from '#web/core/components/time/RelativeTime.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

const REASONS: Readonly<Record<NonNullable<SnapshotSummary['unmonitored']>, string>> = {
  ignored: 'the check is turned off',
  unparsable: 'Rollcall cannot interpret the schedule',
  untimed: 'the server finds no run times in the schedule',
  expiry: 'snapshots may expire before Rollcall sees them',
  inactive: 'the instance is not known to be running',
  unread: 'Rollcall has not been able to read the snapshots',
  timeout: 'reading the snapshots timed out, so Rollcall tries less often',
};

export const Note = ({ children }: { children: ReactNode }) => (
  <span className="block text-sm text-faint">{children}</span>
);

export const ReadAt = ({ atMs, nowMs }: { atMs: number; nowMs: number }) => (
  <Note>
    Read <RelativeTime atMs={atMs} nowMs={Math.max(nowMs, atMs)} />
  </Note>
);

export function AddressFact({ instance, nowMs }: { instance: Instance; nowMs: number }) {
  const { currentAddresses: current, addresses } = instance;
  return (
    <Fact label="Addresses">
      {current || addresses ? (
        <UntrustedText text={addressesOf(instance).join(', ') || 'none'} />
      ) : (
        <Unknown />
      )}
      {current ? (
        <ReadAt atMs={current.observedAtMs} nowMs={nowMs} />
      ) : (
        addresses && <Note>As configured</Note>
      )}
    </Fact>
  );
}

type SnapshotFactsProps = { instance: Instance; snapshots: SnapshotSummary; nowMs: number };

export function SnapshotFacts({ instance, snapshots, nowMs }: SnapshotFactsProps) {
  const { schedule, lastAtMs, nextAtMs, unmonitored } = snapshots;
  const hasExpired = lastAtMs !== null && lastAtMs !== instance.newestSnapshot?.value?.createdAtMs;
  return (
    <>
      <Fact label="Snapshots">
        <UntrustedText text={schedule} />
        {unmonitored !== null && <Note>Not monitored: {REASONS[unmonitored]}.</Note>}
      </Fact>
      {hasExpired && (
        <Fact label="Last snapshot">
          <Timestamp atMs={lastAtMs} nowMs={nowMs} />
          <Note>Expired</Note>
        </Fact>
      )}
      {nextAtMs !== null && (
        <Fact label="Next snapshot">
          <Timestamp atMs={nextAtMs} nowMs={nowMs} />
          <Note>{describeEstimate(schedule, lastAtMs)}</Note>
        </Fact>
      )}
    </>
  );
}

/** The server does not report when it runs an alias such as `@daily`, or which snapshots were scheduled. */
function describeEstimate(schedule: string, lastAtMs: number | null): string {
  if (schedule.includes(' ')) return 'Estimated for a server in UTC';
  return lastAtMs === null ? 'At the latest' : 'If the last one was scheduled';
}
