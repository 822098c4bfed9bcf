import { useQuery } from '@tanstack/react-query';
import { NO_SPARE_VOTER } from '~domain/account/spare-voters.ts';
import { seriousnessOf } from '~domain/verdict/attention.ts';
import type { BriefingItem, ProblemSummary } from '~wire/briefing.ts';
import { useFollow, useNow } from '#web/core/api/live-context.tsx';
import { clusterQuery } from '#web/core/api/queries.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { styleOfProblem } from '#web/lib/status/cluster-style.ts';
import { describeHandling } from '#web/lib/status/handling.ts';
import { assessmentInZone } from '#web/lib/status/in-zone.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { useSize } from '#web/ui/useSize.ts';
import { useAffected } from '../dashboard/outage.ts';
import { LastHad, Since, keepCounts, labelBeside, shortStepOf } from '../dashboard/problem-parts.tsx';
import { WallAffected } from '../dashboard/WallAffected.tsx';
import { longestNameEm } from '../members/wall-names.ts';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';
import { useWallDisplay } from '../wall-display.ts';
import type { WallSummary } from '../wall-summary.ts';
import type { Room } from './map-layout.ts';
import { outageTitleOf } from './problem-title.ts';

const PADDING_EM = 3.4;
const TITLE_EM = { min: 1.5, max: 3.3 } as const;
/** Lines are not filled completely, and the font is semibold. */
const TITLE_SLACK = 1.15;
const DETAIL = { font: 1.1, margin: 0.8, line: 1.25 } as const;
const LIST_ROW_EM = 1.96;
const LIST_LABEL_EM = 2.2;
const LIST_LETTER_EM = 0.76;

/** The title takes about two lines, and no word is wider than one. */
function titleEm(title: string, { widthEm, heightEm }: Room): number {
  const lineEm = widthEm - PADDING_EM;
  const fitting = Math.min(
    lineEm / longestNameEm(title.split(' ')),
    (2 * lineEm) / (TITLE_SLACK * longestNameEm([title])),
  );
  return Math.max(TITLE_EM.min, Math.min(fitting, TITLE_EM.max, heightEm / 8));
}

/** The height of the detail, with its margin. */
const detailEm = (detail: string, { widthEm }: Room): number =>
  DETAIL.font *
  (DETAIL.margin +
    DETAIL.line * Math.ceil((TITLE_SLACK * DETAIL.font * longestNameEm([detail])) / (widthEm - PADDING_EM)));

/** The list of clusters has only a problem's title. Its instances and its advice arrive with the cluster's own updates. */
function useDetails(cluster: string, { key }: ProblemSummary): BriefingItem | undefined {
  useFollow(cluster);
  const [nowMs, zone] = [useNow(), useZone()];
  const hasFooterNote = useWallDisplay().show.includes('quorum');
  const { data: view } = useQuery({ ...clusterQuery(cluster), enabled: false });
  if (view === undefined) return undefined;
  const { briefing } = assessmentInZone(pageAssessment(view, nowMs, false), view.snapshot.observedAtMs, zone);
  const item = briefing.find((each) => each.key === key && each.standing !== undefined);
  if (item === undefined) return undefined;
  const { detail } = item;
  return { ...item, detail: hasFooterNote ? detail.replace(NO_SPARE_VOTER, '').trim() : detail };
}

type ProblemPanelProps = {
  cluster: WallSummary;
  problem: ProblemSummary;
  room: Room;
  emPx: number;
  isSmallSite: boolean;
};

/** Shows the problem that needs attention first. */
export function ProblemPanel({ cluster, problem, room, emPx, isSmallSite }: ProblemPanelProps) {
  const nowMs = useNow();
  const item = useDetails(cluster.key, problem);
  const affected = useAffected(cluster.key, item, isSmallSite);
  const { ref, size } = useSize();
  const { label, shape } = styleOfProblem(problem);
  const level = seriousnessOf(problem);
  const outageTitle = outageTitleOf(cluster.name, problem);
  const title = outageTitle ?? problem.title;
  const handling = describeHandling(problem, cluster.incident);
  const step = item && shortStepOf(item);
  const listEm = size === null ? room.heightEm / 3 : size.heightPx / emPx;
  const hasDetail =
    item !== undefined &&
    item.detail !== '' &&
    item.instances.length === 0 &&
    detailEm(item.detail, room) + (affected.length > 0 ? LIST_LABEL_EM + LIST_ROW_EM : 0) <= listEm;
  const namesEm = listEm - (hasDetail ? detailEm(item.detail, room) : 0);
  return (
    <section
      aria-label="Verdict"
      className={`site-panel ${level === 'unknown' ? 'hatched border-2 border-dashed border-unknown bg-surface' : 'loud'} ${level === 'critical' ? 'wall-critical-frame' : ''}`}
    >
      <p className="flex items-center gap-[0.5em] text-[1.3em] whitespace-nowrap">
        {outageTitle === null && (
          <>
            <FittingText texts={[cluster.name]} />
            <span aria-hidden="true">·</span>
          </>
        )}
        <StatusShape shape={shape} className="size-[0.9em]" />
        {labelBeside(title, label)}
      </p>
      <h1
        style={{ fontSize: `${titleEm(title, room)}em` }}
        className="leading-[1.15] font-semibold tracking-tight text-balance"
      >
        <WallSentence text={keepCounts(title)} />
      </h1>
      <div className="text-[1.4em]">
        <Since item={{ ...problem, ...item }} nowMs={nowMs} />
        <LastHad standing={problem.standing} />
      </div>
      <div ref={ref} className="min-h-0 flex-1 overflow-hidden">
        {hasDetail && (
          <p className="mt-[0.8em] text-[1.1em] text-pretty">
            <WallSentence text={item.detail} />
          </p>
        )}
        <WallAffected
          groups={affected}
          rows={Math.floor((namesEm - LIST_LABEL_EM) / LIST_ROW_EM)}
          letters={(room.widthEm - PADDING_EM) / LIST_LETTER_EM}
        />
      </div>
      {step && (
        <p aria-label="Next step" role="note" className="text-[1.25em] font-semibold text-pretty">
          <WallSentence text={step} />
        </p>
      )}
      {handling.length > 0 && <FittingText texts={handling} className="text-[1.25em]" />}
    </section>
  );
}
