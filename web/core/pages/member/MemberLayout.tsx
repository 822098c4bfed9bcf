import type { ReactNode } from 'react';
import { isStandalone } from '~domain/members/standalone.ts';
import type { Member } from '~wire/snapshot.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { MemberContext } from './member-context.tsx';
import { MemberHeader } from './MemberHeader.tsx';
import { MemberTabs } from './MemberTabs.tsx';
import { ServerHeader } from './ServerHeader.tsx';

type MemberLayoutProps = { board: ClusterDashboard; member: Member; children: ReactNode };

/** The header and the tab bar of a member or a standalone server, above the active tab. */
export function MemberLayout({ board, member, children }: MemberLayoutProps) {
  const at = useAt();
  const { snapshot } = board.view;
  return (
    <MemberContext value={{ ...board, cluster: snapshot.cluster.key, member, at }}>
      <main className="flex w-full max-w-[120rem] flex-col gap-3">
        {isStandalone(snapshot) ? <ServerHeader /> : <MemberHeader />}
        <MemberTabs />
        {children}
      </main>
    </MemberContext>
  );
}
