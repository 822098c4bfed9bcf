/** Facts about a whole cluster that both tables of the home page show. */

import type { ReactNode } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

export function ClusterVersion({
  cluster: { product, serverVersion, demo },
}: {
  cluster: ClusterSummary;
}): ReactNode {
  return (
    <>
      {product !== null && (
        <UntrustedText text={`${product === 'lxd' ? 'LXD' : 'Incus'} ${serverVersion ?? ''}`} />
      )}
      {demo && ' (simulated)'}
    </>
  );
}

type RunningInstancesProps = { cluster: ClusterSummary; fallback?: ReactNode };

export function RunningInstances({
  cluster: { key, usage, problems = [] },
  fallback,
}: RunningInstancesProps): ReactNode {
  const paths = usePaths();
  const running = usage?.running ?? null;
  const lastHad = problems.find(({ standing }) => standing.outage !== undefined)?.standing.instances ?? null;
  if (running === null)
    return lastHad === null ? (
      fallback
    ) : (
      <span className="text-faint">last had {formatCount(lastHad)} running</span>
    );
  return (
    <TextLink look="name" to={paths.instances(key)} className="whitespace-nowrap">
      {formatCount(running)} <span className="text-soft">running</span>
    </TextLink>
  );
}
