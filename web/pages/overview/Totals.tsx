import { type ReactNode, lazy } from 'react';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { totalsOf } from './totals.ts';
import { share } from '~domain/resources/usage.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { ACCESS_TOPICS, isInAccessNotice } from '../../lib/access-topics.ts';
import { formatBytes, formatCount, formatLoad } from '../../lib/units.ts';
import { Meter } from '../../ui/Meter.tsx';
import { Suspense } from '../../ui/Suspense.tsx';

/** Loaded lazily to keep the certificate labels out of the initial bundle. */
const Certificates = lazy(async () => ({ default: (await import('./Certificates.tsx')).Certificates }));
const AccessNotice = lazy(async () => ({ default: (await import('./AccessNotice.tsx')).AccessNotice }));

/** Shows cluster-wide totals. A total that excludes some members shows how many it covers. */
export function Totals({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const totals = totalsOf(snapshot, nowMs);
  const { members, cpu, load, memory, storage, instances } = totals;
  return (
    <section
      aria-label="Totals"
      className="panel flex shrink-0 flex-wrap items-center justify-between gap-x-6 gap-y-2 rounded-md border border-line bg-surface px-5 py-2"
    >
      <h2 className="sr-only">Totals</h2>
      <dl className="flex flex-wrap last:grow xl:justify-between items-start gap-x-8 gap-y-2 max-sm:grid max-sm:w-full max-sm:grid-cols-2 max-sm:gap-x-4">
        {load === null ? (
          <Figure label="CPU" of={cpu} members={members}>
            {cpu !== null && <Suffix text={`${formatCount(cpu.threads)} threads`} />}
          </Figure>
        ) : (
          <Figure label="Load" of={load} members={members}>
            <Meter share={share(load.load, load.threads)} className={BAR} />
            {formatLoad(load.load)} <Suffix text={`on ${formatCount(load.threads)} threads`} />
          </Figure>
        )}
        <Figure label="Memory" of={memory} members={members}>
          {memory !== null && <Headroom {...memory} />}
        </Figure>
        <Figure label="Storage" of={storage} members={members}>
          {storage !== null && <Headroom {...storage} />}
        </Figure>
        <Figure label="Running instances" of={instances} members={members}>
          {instances !== null && (
            <>
              {(instances.unknown === 0 || instances.unknown < instances.total) && (
                <>
                  {formatCount(instances.running)} <Suffix text={`of ${formatCount(instances.total)}`} />
                </>
              )}
              {instances.unknown > 0 && (
                <span className="flex items-center gap-1">
                  <StatusShape shape="unknown" className="size-3" />
                  {formatCount(instances.unknown)} unknown
                </span>
              )}
              {instances.error > 0 && (
                <span className="flex items-center gap-1 font-semibold">
                  <StatusShape shape="offline" className="size-3" />
                  {formatCount(instances.error)} in error
                </span>
              )}
            </>
          )}
        </Figure>
        <Suspense fallback={<div className="h-10.5" />}>
          <Certificates snapshot={snapshot} nowMs={nowMs} />
        </Suspense>
      </dl>
      {ACCESS_TOPICS.some((topic) => isInAccessNotice(topic, snapshot.rings[topic])) && (
        <Suspense>
          <AccessNotice snapshot={snapshot} />
        </Suspense>
      )}
    </section>
  );
}

const BAR = 'w-10 max-sm:hidden [&>span]:bg-soft';

type FigureProps = {
  label: string;
  /** The number of members that the total includes. Null if it includes all members or is unknown. */
  of: { of: number } | null;
  members: number;
  children: ReactNode;
};

function Figure({ label, of, members, children }: FigureProps) {
  const missing = of !== null && of.of < members;
  return (
    <div className="flex min-w-0 flex-col">
      <dt className="text-sm text-faint">
        {label}
        {missing && `, ${formatCount(of.of)} of ${formatCount(members)} members`}
      </dt>
      <dd className="flex min-h-6 flex-wrap items-center gap-x-2.5 font-medium">
        {children || <span className="font-normal text-faint">–</span>}
      </dd>
    </div>
  );
}

const Suffix = ({ text }: { text: string }) => <span className="font-normal text-soft">{text}</span>;

function Headroom({ usedBytes, totalBytes }: { usedBytes: number; totalBytes: number }) {
  return (
    <>
      <Meter share={share(usedBytes, totalBytes)} className={BAR} />
      {formatBytes(totalBytes - usedBytes)} free <Suffix text={`of ${formatBytes(totalBytes)}`} />
    </>
  );
}
