import { Outlet, useParams } from 'react-router';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { MemberContext } from './member-context.tsx';
import { MemberHeader } from './MemberHeader.tsx';
import { MemberNotFound } from './MemberNotFound.tsx';
import { MemberTabs } from './MemberTabs.tsx';

/** Layout for the member page: the header, the tab bar and the active tab. */
export function MemberPage() {
  const { cluster = '', member: name = '' } = useParams();
  const at = useAt();
  const dashboard = useDashboard(cluster);
  const { snapshot, changes: allChanges } = dashboard.view;
  useLevelTitle(dashboard.look, name, snapshot.cluster.name);
  const member = snapshot.members.find(({ server_name }) => server_name === name);
  if (member === undefined) {
    const changes = allChanges.filter((change) => change.member === name);
    return <MemberNotFound name={name} board={dashboard} at={at} changes={changes} />;
  }
  return (
    <MemberContext value={{ ...dashboard, cluster, member, at }}>
      <main className="flex w-full max-w-[120rem] flex-col gap-3">
        <MemberHeader />
        <MemberTabs />
        <Outlet key={name} />
      </main>
    </MemberContext>
  );
}
