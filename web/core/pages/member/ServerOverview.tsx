import type { Member } from '~wire/snapshot.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { MemberLayout } from './MemberLayout.tsx';
import { OverviewTab } from './overview/OverviewTab.tsx';

/** The overview of a standalone server, which is the same page as at the URL of its only member. */
export const ServerOverview = ({ board, server }: { board: ClusterDashboard; server: Member }) => (
  <MemberLayout board={board} member={server}>
    <OverviewTab />
  </MemberLayout>
);
