import type { ReactNode } from 'react';
import { useParams } from 'react-router';
import { ClusterTitle } from '#web/core/components/ClusterTitle.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';

type ResilienceFrameProps = { title: string; namesCluster?: boolean; children: ReactNode };

/** The heading of the resilience and maintenance pages. */
export function ResilienceFrame({ title, namesCluster = false, children }: ResilienceFrameProps) {
  const { cluster = '' } = useParams();
  const { view, look } = useDashboard(cluster);
  const { name } = view.snapshot.cluster;
  useLevelTitle(look, title, name);
  return (
    <main className="flex flex-col gap-3">
      {!namesCluster ? (
        <h1 className="-mb-2 text-sm text-soft">{title}</h1>
      ) : (
        <ClusterTitle cluster={name} title={title} />
      )}
      {children}
    </main>
  );
}
