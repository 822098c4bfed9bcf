import { useQuery } from '@tanstack/react-query';
import { wallRuns } from '~domain/activity/wall-runs.ts';
import { isFaultItem } from '~domain/briefing/statement.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { counted } from '~domain/summary/phrases.ts';
import type { SentencePart } from '~domain/text/split-at-names.ts';
import type { ActionRun } from '~wire/action.ts';
import { clustersQuery } from '#web/core/api/queries.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { progressPieces, runPieces } from '#web/lib/activity/action-run.ts';
import { WallMembers } from '../members/WallMembers.tsx';
import { useWatchdog } from '../recovery/useWatchdog.ts';
import { FittingText } from '../text/FittingText.tsx';
import { isPortrait, useWallDisplay } from '../wall-display.ts';
import { wallLookOf } from './wall-look.ts';
import { WallFooter } from './WallFooter.tsx';
import { WallMaintenance } from './WallMaintenance.tsx';
import { WallNight } from './WallNight.tsx';
import { WallProblems } from './WallProblems.tsx';
import { WallVerdict } from './WallVerdict.tsx';

/** A cluster's dashboard, sized to be read from across a room. It fills its container. */
export function WallDashboard({ cluster }: { cluster: string }) {
  const board = useDashboard(cluster);
  const { view, verdict, briefing, nowMs } = board;
  const { level, label, isCutOff } = wallLookOf(board);
  const { data: list } = useQuery({ ...clustersQuery(), enabled: false });
  const [headline] = briefing;
  const isBroken = headline !== undefined && isFaultItem(headline);
  const portrait = isPortrait(useWallDisplay());
  const { name } = view.snapshot.cluster;
  const { maintenanceRun: run, actions = [] } = view.snapshot;
  useLevelTitle(board.look, name);
  useWatchdog(board);
  return (
    <>
      <main
        data-stale={isCutOff || undefined}
        style={{ container: 'board / size' }}
        data-wall-level={level}
        className="absolute inset-0"
      >
        <p role="status" className="sr-only">
          {`${termsOf(isStandalone(view.snapshot)).Cluster} ${name}: ${label}`}
        </p>
        <div className="wall-board flex h-full flex-col">
          <div className={`flex min-h-0 flex-1 gap-[inherit] ${portrait || !isBroken ? 'flex-col' : ''}`}>
            {isBroken ? <WallProblems board={board} /> : headline && <WallVerdict {...{ board, headline }} />}
            <WallMembers board={board} isBesideProblems={isBroken} />
          </div>
          <div className={`flex shrink-0 flex-col gap-[inherit] ${level === 'critical' ? 'loud' : ''}`}>
            {run !== undefined && <WallMaintenance run={run} />}
            <WallActions runs={wallRuns(actions, nowMs)} />
            <WallFooter board={board} />
          </div>
        </div>
        {isCutOff && <div aria-hidden="true" className="wall-hatched pointer-events-none absolute inset-0" />}
      </main>
      <WallNight
        levels={[verdict, ...(list?.clusters ?? [])].map((each) => each.level)}
        changedAtMs={view.changes[0]?.atMs ?? null}
        nowMs={nowMs}
      />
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
