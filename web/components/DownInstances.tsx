import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { lastUpMs } from '~domain/down.ts';
import type { Member } from '~wire/snapshot.ts';
import { instancesQuery } from '../api/member-queries.ts';
import { formatCount } from '../lib/units.ts';
import { useDisplay } from '../url/display.tsx';
import { pagePaths } from '../url/paths.ts';

type DownInstancesProps = { cluster: string; member: Member; memberLabel: ReactNode };

/**
 * Counts the instances that were running when a member went offline. The count comes from the history,
 * because the cluster soon reports all instances of an offline member as Error.
 */
export function DownInstances({ cluster, member, memberLabel }: DownInstancesProps) {
  const display = useDisplay();
  const { server_name: name } = member;
  const upAtMs = lastUpMs(member);
  const { data } = useQuery({ ...instancesQuery(cluster, name, upAtMs ?? 0), enabled: upAtMs !== null });
  const running = data?.value?.filter(({ status }) => status === 'Running').length ?? 0;
  if (running === 0) return <>{memberLabel} is down.</>;
  return (
    <>
      <Link
        to={pagePaths(display, upAtMs ?? 'live').member(cluster, name, 'instances')}
        className="underline underline-offset-3"
      >
        {formatCount(running)} running {running === 1 ? 'instance' : 'instances'}
      </Link>{' '}
      went down with {memberLabel}.
    </>
  );
}
