import type { ReactNode } from 'react';
import { useParams } from 'react-router';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';

/** Replaces a page that does not apply to a standalone server. `children` gives the reason. */
export function NeedsCluster({ subject, children }: { subject: string; children: ReactNode }) {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  return (
    <div className="mt-2 rounded-md border border-line bg-surface">
      <EmptyState
        title={`${subject} does not apply to a standalone server`}
        action={<ButtonLink to={paths.cluster(cluster)}>Go to the overview</ButtonLink>}
      >
        {children}
      </EmptyState>
    </div>
  );
}
