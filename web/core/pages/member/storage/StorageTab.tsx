import { useQuery } from '@tanstack/react-query';
import { useLocation } from 'react-router';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { detailQuery, hardwareQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { storageQuery } from '#web/core/api/storage-query.ts';
import { PoolForecast } from '#web/core/components/slots.tsx';
import { MEMBER_RANGE, chosenRange } from '#web/core/url/chart-range.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { DiskPanel } from '../hardware/DiskPanel.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { PoolPanel } from './PoolPanel.tsx';
import { UnavailablePanel } from './UnavailablePanel.tsx';

export const loadStorage = prefetchLoader(({ queryClient, cluster, member, at, params }) => [
  queryClient.prefetchQuery(detailQuery(cluster, member, at)),
  queryClient.prefetchQuery(hardwareQuery(cluster, member, at)),
  queryClient.prefetchQuery(storageQuery(cluster, member, MEMBER_RANGE.read(params), at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

export function StorageTab() {
  const { cluster, member, at } = useMember();
  const name = member.server_name;
  const { search } = useLocation();
  const paths = usePaths();
  const hardware = useQuery(hardwareQuery(cluster, name, at));
  const { part, value } = hardware.data ?? { part: undefined, value: null };
  return (
    <>
      <UnavailablePanel />
      <PoolForecast cluster={cluster} member={name} />
      <PoolPanel query={useQuery(detailQuery(cluster, name, at))} />
      {part?.status !== 'ok' && <MemberQueryNote query={hardware} part={part} topic="resources" />}
      {value !== null && (
        <DiskPanel
          storage={value.storage}
          tools={
            <TextLink
              to={paths.member(cluster, name, 'hardware', chosenRange(search))}
              className="ml-auto text-sm"
            >
              All hardware
            </TextLink>
          }
        />
      )}
    </>
  );
}
