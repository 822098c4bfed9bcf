import { useWallDisplay } from '../wall-display.ts';
import { useLoadTrends } from './useLoadTrends.ts';
import { useRunningNames } from './useRunningNames.ts';
import { type Board, type WallMember, wallMembers } from './wall-members.ts';

const isDown = ({ icon, running }: WallMember): boolean =>
  icon.shape === 'offline' && !icon.past && running.length === 0;

/** Returns the tiles of each board. Beside a problem, they have no instance names and no trend. */
export function useWallMembers(
  boards: readonly Board[],
  nowMs: number,
  isBesideProblems: boolean,
): WallMember[][] {
  const showsNumbers = useWallDisplay().show.includes('numbers');
  const isDetailed = showsNumbers && !isBesideProblems;
  const snapshots = boards.map(({ view }) => view.snapshot);
  const names = useRunningNames(snapshots, isDetailed);
  const trends = useLoadTrends(snapshots, nowMs, isDetailed);
  return boards.map((board, index) =>
    wallMembers(board).map((member) => ({
      ...member,
      // A member's instances are named only while its count is current.
      instances: (member.running.length > 0 && names[index]?.running.get(member.name)) || [],
      lastRunning: (isDown(member) && names[index]?.lastRunning.get(member.name)) || [],
      overload: showsNumbers ? member.overload : null,
      trend: trends[index]?.get(member.name),
    })),
  );
}
