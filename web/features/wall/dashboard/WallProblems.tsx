import { rankedFaults } from '~domain/verdict/attention.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { SilencedBy } from '#web/core/components/incidents/SilencedBy.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { FittingList } from '../text/FittingList.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';
import { useAffected } from './outage.ts';
import { Since, LastHad, keepCounts, labelBeside, shortStepOf, Time } from './problem-parts.tsx';
import { wallLookOf } from './wall-look.ts';
import { WallAffected } from './WallAffected.tsx';

/** Further problems are counted, so that the worst one stays large. */
const MAX_PROBLEMS = 4;
/** A longer title is set smaller. */
const MAX_LARGE_TITLE = { critical: 72, other: 44 } as const;
/** The room for the instances of a problem. */
const LIST_ROOM = {
  only: { rows: 5, letters: 48 },
  first: { rows: 3, letters: 40 },
  other: { rows: 2, letters: 30 },
} as const;
const CRITICAL_LABEL = 'rounded-md bg-loud-ink px-[0.45em] py-[0.1em] font-semibold text-loud';

/** Shows what is broken in the order of attention, and who is working on it. */
export function WallProblems({ board }: { board: ClusterDashboard }) {
  const { view, briefing, nowMs, proxyLost } = board;
  const { cluster, incident } = view.snapshot;
  const { level, label, shape, isCutOff } = wallLookOf(board);
  // A page without fresh data has a statement instead of problems.
  const faults = isCutOff ? briefing : rankedFaults(briefing);
  return (
    <section
      aria-label="Verdict"
      style={{ container: 'problems / size' }}
      className={`min-w-0 overflow-hidden rounded-md ${level === 'unknown' ? 'border-2 border-dashed border-unknown bg-surface' : 'loud'} ${level === 'critical' ? 'wall-critical-frame flex-[100]' : 'flex-[63]'} ${level === 'unknown' && !isCutOff ? 'hatched' : ''}`}
    >
      <div className="wall-problems flex h-full flex-col">
        <p className="wall-label flex shrink-0 items-center gap-[0.5em]">
          <FittingText texts={[cluster.name]} />
          <span aria-hidden="true">·</span>
          <span className="flex shrink-0 items-center gap-[0.3em]">
            <StatusShape shape={shape} className="size-[0.8em]" />
            <span className={level === 'critical' ? CRITICAL_LABEL : undefined}>
              {isCutOff ? 'No fresh data' : labelBeside(faults[0]?.title ?? '', label)}
            </span>
          </span>
        </p>
        <FittingList
          label="Problems"
          count={faults.length}
          overflowSuffix={(shown) => (faults.length - shown === 1 ? ' problem' : ' problems')}
          maxFontPercent={160}
          className="min-h-0 flex-1"
          entries={faults.slice(0, MAX_PROBLEMS).map((item, index) =>
            index === 0 ? (
              <li key="headline" className="pb-[0.5em]">
                <Headline board={board} item={item} isAlone={faults.length === 1} />
              </li>
            ) : (
              <li key={item.key} className="border-t border-line py-[0.5em]">
                <h2 className="wall-title wall-title-other font-semibold">
                  <WallSentence text={keepCounts(item.title)} />
                </h2>
                <Since item={item} nowMs={nowMs} />
                <WallAffected groups={item.instances} {...LIST_ROOM.other} />
              </li>
            ),
          )}
        />
        {incident?.silence && (
          <p className="wall-label line-clamp-2 shrink-0 border-t border-line pt-[0.7em]">
            {proxyLost && 'Last known: '}
            <SilencedBy
              silence={incident.silence}
              until={<Time atMs={incident.silence.toMs} nowMs={nowMs} />}
            />
          </p>
        )}
        {incident?.acknowledgment && (
          <section
            aria-label="Acknowledgment"
            className="wall-label shrink-0 border-t border-line pt-[0.7em]"
          >
            <p className="line-clamp-2">
              {proxyLost && 'Last known: '}Acknowledged
              <UntrustedText prefix=" by " text={incident.acknowledgment.by} /> at{' '}
              <Time atMs={incident.acknowledgment.atMs} nowMs={nowMs} />
              <UntrustedText prefix=": " text={quoted(incident.acknowledgment.comment)} />
            </p>
          </section>
        )}
      </div>
    </section>
  );
}

const quoted = (text: string): string => (text === '' ? '' : `“${text}”`);

type HeadlineProps = { board: ClusterDashboard; item: BriefingItem; isAlone: boolean };

function Headline({ board: { view, stale, nowMs }, item, isAlone }: HeadlineProps) {
  const { cluster, parts } = view.snapshot;
  const title = `${cluster.demo ? 'DEMO: ' : ''}${item.title}`;
  const isLong = title.length > MAX_LARGE_TITLE[item.level === 'critical' ? 'critical' : 'other'];
  const lastListMs = parts.members.observedAtMs;
  const step = shortStepOf(item);
  const { detail } = item;
  const affected = useAffected(cluster.key, item, view.snapshot.members.length === 1);
  return (
    <>
      <h1 className={`wall-title font-semibold ${isLong ? 'wall-title-long' : ''}`}>
        <WallSentence text={keepCounts(title)} />
      </h1>
      <div className="text-[1.25em]">
        <Since item={item} nowMs={nowMs} />
        {stale && item.sinceMs === null && lastListMs !== null && (
          <p>
            since <Time atMs={lastListMs} nowMs={nowMs} />
          </p>
        )}
        <LastHad standing={item.standing} />
      </div>
      {/* The affected instances say more about a degraded cluster than the detail does. */}
      {detail !== '' && (item.level !== 'degraded' || item.instances.length === 0) && (
        <p className="mt-[1em] text-pretty">
          <WallSentence text={detail} />
        </p>
      )}
      <WallAffected groups={affected} {...LIST_ROOM[isAlone ? 'only' : 'first']} />
      {step && (
        <p aria-label="Next step" role="note" className="mt-[0.8em] font-semibold text-pretty">
          <WallSentence text={step} />
        </p>
      )}
    </>
  );
}
