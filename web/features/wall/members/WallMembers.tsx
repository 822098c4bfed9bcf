import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { productName } from '~domain/members/member-status.ts';
import { displayName, isStandalone } from '~domain/members/standalone.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { useWallDisplay } from '../wall-display.ts';
import { MemberTiles } from './MemberTiles.tsx';
import { useWallMembers } from './useWallMembers.ts';

/** The share of the screen that is assumed until the area is measured. */
const ESTIMATE = { width: 0.97, widthBesideProblems: 0.35, height: 0.75 } as const;

type WallMembersProps = { board: ClusterDashboard; isBesideProblems: boolean };

/** Shows the tiles of one cluster or standalone server. */
export function WallMembers({ board, isBesideProblems }: WallMembersProps) {
  const { snapshot } = board.view;
  const { area, unitPx } = useWallDisplay();
  const members = useWallMembers([board], board.nowMs, isBesideProblems).flat();
  if (snapshot.members.length === 0) {
    const none = `${productName(snapshot.cluster)} lists no members.`;
    return <p className="text-soft">{isMemberListCurrent(snapshot, board.nowMs) ? none : 'No data yet.'}</p>;
  }
  if (members.length === 0) return null;
  const widthShare = isBesideProblems ? ESTIMATE.widthBesideProblems : ESTIMATE.width;
  return (
    <MemberTiles
      members={members.map((each) => ({ ...each, name: displayName(each.name, snapshot) }))}
      names={snapshot.members.map(({ server_name }) => displayName(server_name, snapshot))}
      noun={isStandalone(snapshot) ? 'server' : 'member'}
      unitPx={unitPx}
      estimate={{ widthPx: area.widthPx * widthShare, heightPx: area.heightPx * ESTIMATE.height }}
    />
  );
}
