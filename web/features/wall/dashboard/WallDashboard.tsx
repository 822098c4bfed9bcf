import { useQuery } from '@tanstack/react-query';
import { isFaultItem } from '~domain/briefing/statement.ts';
import { counted } from '~domain/summary/phrases.ts';
import type { ActionRun } from '~wire/action.ts';
import { clustersQuery } from '../../../core/api/queries.ts';
import { useLevelTitle } from '../../../core/components/frame/useLevelIcon.ts';
import { type ClusterDashboard, useDashboard } from '../../../core/components/useDashboard.ts';
import { progressPieces, runPieces } from '../../../lib/activity/action-run.ts';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import type { SentencePart } from '../../../lib/text/untrusted-text.ts';
import { WallMembers } from '../members/WallMembers.tsx';
import { useWatchdog } from '../recovery/useWatchdog.ts';
import { FittingText } from '../text/FittingText.tsx';
import { isPortrait, useWallDisplay } from '../wall-display.ts';
import { isDimmed } from './night.ts';
import { wallRuns } from './wall-runs.ts';
import { WallFooter } from './WallFooter.tsx';
import { WallMaintenance } from './WallMaintenance.tsx';
import { WallProblems } from './WallProblems.tsx';
import { WallVerdict } from './WallVerdict.tsx';

/** A cluster's dashboard, sized to be read from across a room. It fills its container. */
export function WallDashboard({ cluster }: { cluster: string }) {
  const board = useDashboard(cluster);
  const { view, verdict, briefing, stale } = board;
  const [headline] = briefing;
  const isBroken = headline !== undefined && isFaultItem(headline);
  const portrait = isPortrait(useWallDisplay());
  const { name } = view.snapshot.cluster;
  const { maintenanceRun: run, actions = [] } = view.snapshot;
  // The line of the maintenance run stands for its actions.
  const otherActions = actions.filter((action) => action.maintenanceRun === undefined);
  useLevelTitle(verdict.level, name);
  useWatchdog(board);
  return (
    <>
      <main
        data-stale={stale || undefined}
        style={{ container: 'board / size' }}
        data-wall-level={verdict.level}
        className="absolute inset-0"
      >
        <p role="status" className="sr-only">
          {`Cluster ${name}: ${LEVEL_STYLES[verdict.level].label}`}
        </p>
        <div className="wall-board flex h-full flex-col">
          <div className={`flex min-h-0 flex-1 gap-[inherit] ${portrait || !isBroken ? 'flex-col' : ''}`}>
            {isBroken ? <WallProblems board={board} /> : headline && <WallVerdict {...{ board, headline }} />}
            <WallMembers board={board} isBesideProblems={isBroken} />
          </div>
          <div
            className={`flex shrink-0 flex-col gap-[inherit] ${verdict.level === 'critical' ? 'loud' : ''}`}
          >
            {run !== undefined && <WallMaintenance run={run} />}
            <WallActions runs={wallRuns(otherActions, board.nowMs)} />
            <WallFooter board={board} />
          </div>
        </div>
        {stale && <div aria-hidden="true" className="wall-hatched pointer-events-none absolute inset-0" />}
      </main>
      <WallNight board={board} />
    </>
  );
}

const textOf = (pieces: readonly SentencePart[]): string => pieces.map(({ text }) => text).join('');

/** One line with the first action, its progress and the number of other actions. */
function WallActions({ runs }: { runs: readonly ActionRun[] }) {
  const [latest, ...others] = runs;
  if (latest === undefined) return null;
  const sentence = textOf(runPieces(latest));
  const text = `${sentence}${textOf(progressPieces(latest))}`;
  const shorter = `${sentence}${textOf(progressPieces({ ...latest, moving: null }))}`;
  const more = others.length === 0 ? '' : `, and ${counted(others.length, 'more action')}`;
  return (
    <section aria-label="Actions" className="wall-label flex shrink-0 px-[0.2em] font-semibold">
      <FittingText texts={[`${text}${more}`, text, shorter]} />
    </section>
  );
}

/** Dims the whole screen during the configured night hours. */
function WallNight({ board: { view, verdict, nowMs } }: { board: ClusterDashboard }) {
  const { night, zone } = useWallDisplay();
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const levels = [verdict.level, ...(data?.clusters ?? []).map(({ level }) => level)];
  const changedAtMs = view.changes[0]?.atMs ?? null;
  if (!isDimmed({ night, zone, nowMs, levels, changedAtMs })) return null;
  // The overlay extends past the screen edges, because burn-in protection shifts the page by a few pixels.
  return (
    <div aria-hidden="true" data-dimmed className="wall-night pointer-events-none fixed -inset-2 z-20" />
  );
}
