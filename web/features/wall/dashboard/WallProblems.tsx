import { isFaultItem } from '~domain/briefing/statement.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { SilencedBy } from '../../../core/components/incidents/SilencedBy.tsx';
import { StatusShape } from '../../../core/components/StatusShape.tsx';
import type { ClusterDashboard } from '../../../core/components/useDashboard.ts';
import { useZone } from '../../../core/url/display.tsx';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import { keepUnits } from '../../../lib/text/keep-units.ts';
import { formatClock, formatDay, zoneName } from '../../../lib/time/instant.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { FittingList } from '../text/FittingList.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { WallAffected } from './WallAffected.tsx';

/** Further problems are counted, so that the worst one stays large. */
const MAX_PROBLEMS = 4;
/** A longer title is set smaller. */
const MAX_LARGE_TITLE = { critical: 72, other: 44 } as const;
/** A longer next step would make all text too small. */
const MAX_STEP = 110;
/** The number of characters for the instance names of a problem. */
const NAME_BUDGET = { only: 220, first: 110, other: 45 } as const;
const CRITICAL_LABEL = 'rounded-md bg-loud-ink px-[0.45em] py-[0.1em] font-semibold text-loud';

/** Shows what is broken, worst first, and who is working on it. */
export function WallProblems({ board }: { board: ClusterDashboard }) {
  const { view, verdict, briefing, stale, nowMs, proxyLost } = board;
  const { cluster, incident } = view.snapshot;
  const { label, shape } = LEVEL_STYLES[verdict.level];
  const faults = briefing.filter(isFaultItem);
  return (
    <section
      aria-label="Verdict"
      style={{ container: 'problems / size' }}
      className={`min-w-0 overflow-hidden rounded-md ${verdict.level === 'unknown' ? 'border-2 border-dashed border-unknown bg-surface' : 'loud'} ${verdict.level === 'critical' ? 'wall-critical-frame flex-[100]' : 'flex-[63]'} ${verdict.level === 'unknown' && !stale ? 'hatched' : ''}`}
    >
      <div className="wall-problems flex h-full flex-col">
        <p className="wall-label flex shrink-0 items-center gap-[0.5em]">
          <FittingText texts={[cluster.name]} />
          <span aria-hidden="true">·</span>
          <span className="flex shrink-0 items-center gap-[0.3em]">
            <StatusShape shape={shape} className="size-[0.8em]" />
            <span className={verdict.level === 'critical' ? CRITICAL_LABEL : undefined}>
              {stale ? 'No fresh data' : label}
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
                <WallAffected groups={item.instances} budget={NAME_BUDGET.other} />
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

/** Keeps a count on the line of its noun or unit. */
const keepCounts = (text: string): string => text.replaceAll(/(?<=(?:^| )\d+) /g, '\u00a0');

const quoted = (text: string): string => (text === '' ? '' : `“${text}”`);

type HeadlineProps = { board: ClusterDashboard; item: BriefingItem; isAlone: boolean };

function Headline({ board: { view, stale, nowMs }, item, isAlone }: HeadlineProps) {
  const { cluster, parts } = view.snapshot;
  const title = `${cluster.demo ? 'DEMO: ' : ''}${item.title}`;
  const isLong = title.length > MAX_LARGE_TITLE[item.level === 'critical' ? 'critical' : 'other'];
  const lastListMs = parts.members.observedAtMs;
  const whole = item.nextStep?.text ?? '';
  const step = [whole, ...whole.split(/(?<=\.) /, 1)].find((each) => each.length <= MAX_STEP);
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
      </div>
      {/* The affected instances say more about a degraded cluster than the detail does. */}
      {item.detail !== '' && (item.level !== 'degraded' || item.instances.length === 0) && (
        <p className="mt-[1em] text-pretty">
          <WallSentence text={item.detail} />
        </p>
      )}
      <WallAffected groups={item.instances} budget={isAlone ? NAME_BUDGET.only : NAME_BUDGET.first} />
      {step && (
        <p aria-label="Next step" role="note" className="mt-[0.8em] font-semibold text-pretty">
          <WallSentence text={step} />
        </p>
      )}
    </>
  );
}

function Since({ item: { sinceMs, witnessed }, nowMs }: { item: BriefingItem; nowMs: number }) {
  if (sinceMs === null || sinceMs > nowMs) return null;
  const duration = keepUnits(formatDuration(nowMs - sinceMs));
  return (
    <p>
      {witnessed !== false ? `for ${duration}, since ` : `for at least ${duration}, since before `}
      <Time atMs={sinceMs} nowMs={nowMs} />
    </p>
  );
}

/** A time to the minute. It names the zone only if the clock does not. */
function Time({ atMs, nowMs }: { atMs: number; nowMs: number }) {
  const zone = useZone();
  const { show } = useWallDisplay();
  const day = formatDay(atMs, zone, nowMs);
  const name = zoneName(atMs, zone);
  return (
    <time dateTime={new Date(atMs).toISOString()}>
      {day !== null && `${day}, `}
      {formatClock(atMs, zone).slice(0, 'HH:MM'.length)}
      {(!show.includes('clock') || name !== zoneName(nowMs, zone)) && ` ${name}`}
    </time>
  );
}
