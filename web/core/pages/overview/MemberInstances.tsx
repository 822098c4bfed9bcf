import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useRef } from 'react';
import { clusterInstancesQuery } from '#web/core/api/member-queries.ts';
import { InstanceNames } from '#web/core/components/instances/InstanceNames.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { useWidthRem } from '#web/ui/useWidthRem.ts';
import type { MemberRow } from './member-rows.ts';

const MAX_NAMES = 12;

type MemberInstancesProps = { row: MemberRow; nowMs: number; fallback: ReactNode };

/** Names as many of a member's instances as fit on one line. All rows share one request. */
export function MemberInstances({ row: { member, snapshot }, nowMs, fallback }: MemberInstancesProps) {
  const line = useRef<HTMLDivElement>(null);
  const widthRem = useWidthRem(line, 0);
  const { data, isError } = useQuery(clusterInstancesQuery(snapshot.cluster.key, useAt()));
  const instances = data?.value?.filter(({ location }) => location === member.server_name) ?? [];
  return (
    <div ref={line} className="flex gap-x-3.5">
      {isError || instances.length === 0 || widthRem === 0 ? (
        fallback
      ) : (
        <InstanceNames
          {...{ member, instances, snapshot, nowMs, widthRem }}
          part={data?.part}
          max={MAX_NAMES}
        />
      )}
    </div>
  );
}
