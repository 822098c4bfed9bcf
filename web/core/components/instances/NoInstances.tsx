/** The states that replace the instance table. */

import type { ClusterIdentity } from '~wire/snapshot.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { useAt } from '#web/core/url/at.tsx';
import { accessAdvice } from '#web/lib/access/access-notice.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { CommandLine } from '../CommandLine.tsx';
import { useDashboard } from '../useDashboard.ts';

export function NoInstances({ title, cluster }: { title: string; cluster: ClusterIdentity }) {
  const isLive = useAt() === 'live';
  const command = cluster.product === 'incus' ? 'incus launch images:debian/12' : 'lxc launch ubuntu:24.04';
  return (
    <EmptyState
      title={title}
      action={
        <div className="flex w-full max-w-md flex-col items-start gap-2 *:first:self-stretch">
          {isLive && <CommandLine description="To create one, run on the server" command={command} />}
          <DocLink page="enrollment#which-token">Check which projects Rollcall can read</DocLink>
        </div>
      }
    />
  );
}

export function InstancesDenied({ cluster }: { cluster: ClusterIdentity }) {
  const advice = accessAdvice(useDashboard(cluster.key).view.snapshot, useInvocation());
  return (
    <EmptyState
      title="No access to instances"
      action={
        <div className="flex w-full max-w-3xl flex-col gap-2">
          {advice?.steps.map((step) => (
            <CommandLine key={step.description} {...step} />
          ))}
          <p>
            <DocLink page="enrollment#which-token">Compare the access levels</DocLink>
          </p>
        </div>
      }
    >
      {advice?.text ?? "Rollcall's certificate lacks permission."}
    </EmptyState>
  );
}
