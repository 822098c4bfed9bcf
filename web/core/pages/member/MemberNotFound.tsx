import { useQuery } from '@tanstack/react-query';
import { Link, Navigate, useLocation, useSearchParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import type { RecordedChange } from '~wire/change.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { renamesQuery } from '#web/core/api/member-queries.ts';
import { SubjectActivity, scopeOfMember } from '#web/core/components/activity/SubjectActivity.tsx';
import { NoHistory } from '#web/core/components/moment/NoHistory.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { type At, withAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Prose } from '#web/ui/Prose.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { otherNameOf } from './other-name.ts';

type MemberNotFoundProps = {
  name: string;
  board: Pick<ClusterDashboard, 'view' | 'nowMs'>;
  at: At;
  changes: readonly RecordedChange[];
};

/** Shown when no member has this name at the selected time. If the member has another name then, it leads there. */
export function MemberNotFound({ name, board: { view, nowMs }, at, changes }: MemberNotFoundProps) {
  const paths = usePaths();
  const [params] = useSearchParams();
  const { cluster, members } = view.snapshot;
  const removal = changes.find(({ kind }) => kind === 'member-removed');
  const { pathname, search } = useLocation();
  const renames = useQuery(renamesQuery(cluster.key, useNow())).data?.changes ?? [];
  const otherName = otherNameOf(name, [...view.changes, ...renames], at === 'live' ? Infinity : at);
  if (otherName !== null && members.some(({ server_name }) => server_name === otherName)) {
    // The path is /clusters/CLUSTER/members/NAME, and can continue with a tab.
    const renamedPath = pathname.split('/').with(4, encodeURIComponent(otherName)).join('/');
    return <Navigate to={{ pathname: renamedPath, search }} replace />;
  }
  if (view.moment?.state === 'before') {
    return <NoHistory firstMs={view.moment.firstMs} cluster={cluster.name} />;
  }
  if (isStandalone(view.snapshot)) {
    return (
      <Prose title="Server not found">
        <p>
          <UntrustedText text={cluster.name} /> {at === 'live' ? 'is' : 'was'} a standalone server with a name
          other than <UntrustedText text={name} className="font-medium text-ink" />.
        </p>
        <p>
          <Link to={paths.cluster(cluster.key)}>Go to the overview</Link>
        </p>
      </Prose>
    );
  }
  return (
    <Prose title={titleOf(removal !== undefined, at)}>
      <p>
        <UntrustedText text={name} className="font-medium text-ink" />{' '}
        {at === 'live' ? 'is not a member of ' : 'was not a member of '}
        <UntrustedText text={cluster.name} />
        {removal !== undefined ? (
          <>
            : it left at <Timestamp atMs={removal.atMs} nowMs={nowMs} />.
          </>
        ) : (
          '.'
        )}
      </p>
      {changes.length > 0 && (
        <div className="text-base text-ink">
          <SubjectActivity
            snapshot={view.snapshot}
            scope={scopeOfMember(cluster.key, name)}
            nowMs={nowMs}
            className="max-h-96"
          />
        </div>
      )}
      <p className="flex flex-wrap gap-x-5">
        <Link to={paths.cluster(cluster.key)}>All members{at !== 'live' && ' at that time'}</Link>
        {removal !== undefined && (
          <Link to={{ search: withAt(params, removal.sinceMs ?? removal.atMs - 1).toString() }}>
            View the member before it left
          </Link>
        )}
        {at !== 'live' && <Link to={{ search: withAt(params, 'live').toString() }}>Return to live</Link>}
      </p>
    </Prose>
  );
}

function titleOf(removal: boolean, at: At): string {
  if (at === 'live') return removal ? 'This member has left the cluster' : 'Member not found';
  return removal ? 'This member had left the cluster by then' : 'Member not found at that time';
}
