import { useQuery } from '@tanstack/react-query';
import { detailQuery, hardwareQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { PciPanel, UsbPanel } from './BusPanels.tsx';
import { CpuPanel } from './CpuPanel.tsx';
import { DiskPanel } from './DiskPanel.tsx';
import { GpuPanel } from './GpuPanel.tsx';
import { MemoryPanel } from './MemoryPanel.tsx';
import { NetworkPanel } from './NetworkPanel.tsx';
import { SoftwareFacts } from './SoftwareFacts.tsx';
import { SystemPanel } from './SystemPanel.tsx';
import { UsageFacts } from './UsageFacts.tsx';

export const loadHardware = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(hardwareQuery(cluster, member, at)),
  queryClient.prefetchQuery(detailQuery(cluster, member, at)),
]);

export function HardwareTab() {
  const { cluster, member, at, nowMs } = useMember();
  const query = useQuery(hardwareQuery(cluster, member.server_name, at));
  const { part, value } = query.data ?? { part: undefined, value: null };
  return (
    <>
      {(part === undefined || part.status !== 'ok') && (
        <MemberQueryNote
          query={query}
          part={part}
          topic="resources"
          className="rounded-md border border-line bg-surface px-5 py-3 text-soft"
        />
      )}
      <div className="gap-4 md:columns-2 [&>*]:break-inside-avoid [&>*+*]:mt-4">
        {value !== null && <CpuPanel cpu={value.cpu} />}
        <UsageFacts />
        {value !== null && <MemoryPanel memory={value.memory} atMs={part?.observedAtMs ?? null} />}
        {value !== null && <SystemPanel system={value.system} />}
        <SoftwareFacts />
      </div>
      {value !== null && (
        <>
          <DiskPanel storage={value.storage} />
          <NetworkPanel network={value.network} />
          <GpuPanel gpu={value.gpu} />
          <UsbPanel usb={value.usb} />
          <PciPanel pci={value.pci} />
          {part?.status === 'ok' && part.observedAtMs !== null && (
            <p className="px-1 text-sm text-faint">
              Updated at <Timestamp atMs={part.observedAtMs} nowMs={nowMs} />. Hardware rarely changes, so it
              is polled infrequently.
            </p>
          )}
        </>
      )}
    </>
  );
}
