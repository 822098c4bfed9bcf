import { Outlet, useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { MemberLayout } from './MemberLayout.tsx';
import { MemberNotFound } from './MemberNotFound.tsx';

/** The page of the member that the URL names. */
export function MemberPage() {
  const { cluster = '', member: name = '' } = useParams();
  const at = useAt();
  const dashboard = useDashboard(cluster);
  const { snapshot, changes: allChanges } = dashboard.view;
  useLevelTitle(dashboard.look, ...(isStandalone(snapshot) ? [] : [name]), snapshot.cluster.name);
  const member = snapshot.members.find(({ server_name }) => server_name === name);
  if (member === undefined) {
    const changes = allChanges.filter((change) => change.member === name);
    return <MemberNotFound name={name} board={dashboard} at={at} changes={changes} />;
  }
  return (
    <MemberLayout board={dashboard} member={member}>
      <Outlet key={name} />
    </MemberLayout>
  );
}
