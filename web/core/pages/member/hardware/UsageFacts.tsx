import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { describeAge, readingsOf } from '~domain/members/readings.ts';
import { share } from '~domain/resources/usage.ts';
import type { MemberState } from '~wire/detail.ts';
import { detailQuery } from '#web/core/api/member-queries.ts';
import { Fact, FactList, Unknown } from '#web/core/components/FactList.tsx';
import { ReadingAge } from '#web/core/components/time/ReadingAge.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import {
  describeLoadAverages,
  formatBytes,
  formatCount,
  formatMemberLoad,
  formatShare,
  formatUptime,
} from '#web/lib/text/units.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { LastKnownNote, useFreshness } from '../last-known.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { UsageBar } from '../UsageBar.tsx';

export function UsageFacts() {
  const { cluster, member, at } = useMember();
  const query = useQuery(detailQuery(cluster, member.server_name, at));
  const state = query.data?.state;
  return (
    <Panel title="Load and memory">
      <LastKnownNote poll="state" atMs={state?.part.observedAtMs ?? null} />
      <FactList>
        <MemoryUsed />
        {state !== undefined && state.value !== null && (
          <StateFacts sysinfo={state.value.sysinfo} atMs={state.part.observedAtMs} />
        )}
      </FactList>
      <MemberQueryNote
        query={query}
        part={state?.part}
        topic="state"
        className="border-t border-line px-5 py-2.5 text-sm text-soft"
      />
    </Panel>
  );
}

/** Shows the CPU count and the memory, which all server versions report. They have their own poll and age. */
function MemoryUsed() {
  const { member, view, nowMs } = useMember();
  const { vitals } = member;
  const { memory } = readingsOf(member, view.snapshot, nowMs);
  const used = memory === null ? 0 : share(memory.value.usedBytes, memory.value.totalBytes);
  const look = memory?.isCurrent ? undefined : 'reading-old';
  return (
    <>
      <Fact label="Logical CPUs">{vitals.cpuThreads && formatCount(vitals.cpuThreads)}</Fact>
      <Fact label="Memory used">
        {memory && (
          <span className={look}>
            <UsageBar share={used}>
              {formatBytes(memory.value.usedBytes)} of {formatBytes(memory.value.totalBytes)},{' '}
              {formatShare(used)}
              <ReadingAge of={memory} nowMs={nowMs} className="ml-1" />
            </UsageBar>
            <span className="block text-sm text-faint">
              {MEMORY_NOTES[vitals.memory?.guestRam ?? 'measured']}
            </span>
          </span>
        )}
      </Fact>
      <Fact label="Memory available">
        {memory && (
          <span className={look}>
            {formatBytes(memory.value.availableBytes)}
            <ReadingAge of={memory} nowMs={nowMs} className="ml-1" />
            <span className="block text-sm text-faint">includes page cache</span>
          </span>
        )}
      </Fact>
    </>
  );
}

const MEMORY_NOTES = {
  measured: 'includes VMs and ZFS cache, excludes page cache',
  estimated: 'includes VMs (estimated from limits) and ZFS cache, excludes page cache',
  missing: 'includes ZFS cache, excludes VMs and page cache',
};

type StateFactsProps = { sysinfo: MemberState['sysinfo']; atMs: number | null };

/** Shows the metrics that require the `cluster_member_state` API extension. */
function StateFacts({ sysinfo, atMs }: StateFactsProps) {
  const { member, view, nowMs, at } = useMember();
  const { load, uptimeS, memory } = readingsOf(member, view.snapshot, nowMs);
  const { isCurrent } = useFreshness('state', atMs);
  const dated = (children: ReactNode) => (
    <span className={isCurrent ? undefined : 'reading-old'}>{children}</span>
  );
  const datedOrUnknown = <T,>(value: T | null, format: (value: T) => ReactNode) =>
    value === null ? <Unknown /> : dated(format(value));
  const { total_swap, free_swap } = sysinfo;
  return (
    <>
      <Fact label="Memory free">
        {datedOrUnknown(sysinfo.free_ram, (free) => (
          <>
            {formatBytes(free)}
            <span className="block text-sm text-faint">excludes page cache</span>
          </>
        ))}
      </Fact>
      <Fact label="Memory shared">{datedOrUnknown(sysinfo.shared_ram, formatBytes)}</Fact>
      <Fact label="Buffers">{datedOrUnknown(sysinfo.buffered_ram, formatBytes)}</Fact>
      <Fact label="Swap used">
        {total_swap === 0
          ? dated('no swap')
          : datedOrUnknown(free_swap, (free) =>
              total_swap === null
                ? `${formatBytes(free)} free`
                : `${formatBytes(total_swap - free)} of ${formatBytes(total_swap)}`,
            )}
      </Fact>
      <Fact label="Load">
        {datedOrUnknown(load && load.value, (loads) => (
          <span title={describeLoadAverages(loads, member.vitals.cpuThreads)}>
            {loads.map((each) => formatMemberLoad(each, member.vitals.cpuThreads)).join(' · ')}{' '}
            <span className="text-faint">over 1, 5 and 15 min</span>
          </span>
        ))}
      </Fact>
      <Fact label="Processes">
        {datedOrUnknown(sysinfo.processes, (processes) => (
          <>
            {formatCount(processes)} <span className="text-faint">threads included</span>
          </>
        ))}
      </Fact>
      <Fact label="Host uptime">{datedOrUnknown(uptimeS && uptimeS.value, formatUptime)}</Fact>
      {atMs !== null && isCurrent && (
        <Fact label="Updated at">
          <Timestamp atMs={atMs} nowMs={nowMs} />
          {/* Their poll is slower, so the available memory can be below the free memory. */}
          {memory?.isCurrent && (at === 'live' || memory.atMs !== null) && (
            <span className="block text-sm text-faint">
              memory used and available:{' '}
              {describeAge({ ...memory, atMs: Math.min(memory.atMs ?? nowMs, nowMs) }, nowMs)}
            </span>
          )}
        </Fact>
      )}
    </>
  );
}
