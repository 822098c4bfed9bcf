import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ClusterIdentity } from '~wire/snapshot.ts';
import { detailQuery } from '../api/member-queries.ts';
import { DocLink } from '../ui/DocLink.tsx';

type HostCommandsProps = { cluster: ClusterIdentity; member: string; children: ReactNode };

/** Shows commands for the shell of a member's host, unless the host was last seen running IncusOS. */
export function HostCommands({ cluster, member, children }: HostCommandsProps) {
  const { data } = useQuery({ ...detailQuery(cluster.key, member), enabled: cluster.product === 'incus' });
  if (data?.server.value?.os_name !== 'IncusOS') return children;
  return (
    <p className="w-full text-sm text-soft">
      IncusOS has no shell, so check the host’s console. A reboot stops its instances and can upgrade Incus.
      See <DocLink page="problems#incusos">IncusOS</DocLink>.
    </p>
  );
}
