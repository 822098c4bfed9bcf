import { staleAfterMs } from '~domain/freshness.ts';
import { inOrderOfAttention, isUnhandled, leadingConcern, seriousnessOf } from '~domain/verdict/attention.ts';
import { worstLook } from '~domain/verdict/look.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { TONES } from '#web/core/components/StatusShape.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { WallMaintenance } from '../dashboard/WallMaintenance.tsx';
import { WallNight } from '../dashboard/WallNight.tsx';
import { useHeartbeat } from '../recovery/useWatchdog.ts';
import { WallSentence } from '../text/WallSentence.tsx';
import { useWallDisplay } from '../wall-display.ts';
import type { WallSummary } from '../wall-summary.ts';
import { ProblemLines } from './ProblemLines.tsx';
import { ProblemPanel } from './ProblemPanel.tsx';
import { mapClusterOf } from './site-clusters.ts';
import { type SiteHeadline, siteHeadline } from './site-headline.ts';
import { LENGTHS, shareScreen } from './site-rooms.ts';
import { SiteFooter } from './SiteFooter.tsx';
import { SiteMap } from './SiteMap.tsx';
import { SiteTiles } from './SiteTiles.tsx';
import { isSmallSite } from './small-site.ts';
import { useChangedAt } from './useChangedAt.ts';

type WallSiteProps = { clusters: readonly WallSummary[]; listedAtMs: number };

/** The wall of several clusters: its tiles or its map, beside the problem that needs attention first. */
export function WallSite({ clusters, listedAtMs }: WallSiteProps) {
  const display = useWallDisplay();
  const nowMs = useNow();
  // A cluster that was unreachable before has older data than the wall.
  const [cutOff] = clusters
    .filter(({ isStale }) => isStale)
    .toSorted((a, b) => (b.observedAtMs ?? 0) - (a.observedAtMs ?? 0));
  const concerns = inOrderOfAttention(
    clusters.map((each) => ({ ...each, problems: each.reported.problems ?? [] })),
  );
  const leading = cutOff ? undefined : leadingConcern(concerns);
  const others = concerns.filter((each) => each !== leading);
  const omitted = clusters.reduce((sum, { omittedProblems = 0 }) => sum + omittedProblems, 0);
  const runs = clusters.flatMap(({ key, name, maintenanceRun: run }) => (run ? { key, name, run } : []));
  const { fontEm, emPx, lineCount, runCount, panel, map } = shareScreen(display, {
    hasPanel: leading !== undefined,
    problems: others.length + omitted,
    runs: runs.length,
  });
  // Until a server-rendered wall is measured, it assumes a landscape screen.
  const fontSize = display.unit === undefined ? `${fontEm}em` : `${(100 * emPx) / display.area.heightPx}vmin`;
  const rest = others.slice(lineCount);
  const mapped = useStableValue(clusters.map((each) => mapClusterOf(each, display.show.includes('numbers'))));
  const headline: SiteHeadline = cutOff ? noDataHeadline(cutOff) : siteHeadline(clusters);
  const levels = clusters.map(({ level }) => level);
  useLevelTitle(worstLook(clusters) ?? 'unknown', 'All clusters');
  const limitMs = Math.max(...clusters.map(staleAfterMs));
  useHeartbeat({ cluster: '', observedAtMs: listedAtMs, fresh: !cutOff, staleAfterMs: limitMs }, nowMs);
  const isSmall = isSmallSite(clusters);
  const siteMap = <SiteMap clusters={mapped} {...map} />;
  return (
    <>
      <main data-stale={cutOff && true} style={{ fontSize }} className="site-stack site-wall">
        <p role="status" className="sr-only">
          {leading
            ? `${leading.cluster.name}: ${leading.problem.title}`
            : cutOff
              ? 'No fresh data'
              : headline.title}
        </p>
        {leading === undefined && <Headline {...headline} />}
        <div className="site-body">
          {leading && (
            <div
              data-wall-level={seriousnessOf(leading.problem)}
              style={{ flex: `${LENGTHS.panelShare} 1 0` }}
              className="flex min-h-0 min-w-0 rounded-[0.35em]"
            >
              <ProblemPanel
                key={leading.cluster.key}
                {...leading}
                room={panel}
                emPx={emPx}
                isSmallSite={isSmall}
              />
            </div>
          )}
          <div style={{ flex: `${leading ? 1 - LENGTHS.panelShare : 1} 1 0` }} className="min-h-0 min-w-0">
            {isSmall ? (
              <SiteTiles
                clusters={clusters}
                mapped={mapped}
                room={map}
                emPx={emPx}
                isBesideProblems={leading !== undefined}
                placeholder={siteMap}
              />
            ) : (
              siteMap
            )}
          </div>
        </div>
        <ProblemLines
          concerns={others.slice(0, lineCount)}
          rest={{
            count: rest.length + omitted,
            unhandled: rest.filter(({ problem }) => isUnhandled(problem)).length,
          }}
          isPast={cutOff !== undefined}
        />
        {runs.slice(0, runCount).map(({ key, name, run }) => (
          <WallMaintenance key={key} run={run} cluster={name} />
        ))}
        <SiteFooter clusters={clusters} listedAtMs={listedAtMs} isCutOff={cutOff !== undefined} />
        {cutOff && <div aria-hidden="true" className="wall-hatched pointer-events-none absolute inset-0" />}
      </main>
      <WallNight levels={levels} changedAtMs={useChangedAt(clusters, nowMs)} nowMs={nowMs} />
    </>
  );
}

/** The sentence of an expired summary says for how long, and then why. */
function noDataHeadline({ sentence }: WallSummary): SiteHeadline {
  return { shape: 'unknown', title: 'No fresh data', detail: sentence };
}

const Headline = ({ shape, title, detail }: SiteHeadline) => (
  <section aria-label="Verdict" className={`site-box site-headline border-l-(--glow) ${TONES[shape]}`}>
    <h1 className="one-line font-semibold">
      <WallSentence text={title} />
    </h1>
    <p className="line-clamp-2 text-soft empty:hidden">
      <WallSentence text={detail} />
    </p>
  </section>
);
