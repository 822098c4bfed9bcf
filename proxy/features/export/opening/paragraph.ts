/** Writes the opening paragraph of a report: trigger, impact, duration, resolution and missing data. */
import { formatPreciseDuration } from '../../../domain/text/duration.ts';
import { unrecordedIn } from '../../../domain/summary/intervals.ts';
import { isUnrecordedGap } from '../../../domain/verdict/recording-gap.ts';
import { DATA_GAP_LABELS } from '../../../wire/history-point.ts';
import type { Passage } from '../../../wire/review.ts';
import { describeActions } from './actions.ts';
import { describeEpisode } from './episode.ts';
import { describeRange } from './range.ts';
import { createTimeFormat } from './wording.ts';
import type { Report } from '../report-data.ts';

export function openingParagraph(report: Report): Passage[] {
  const { incident, findings, happenings, fromMs, toMs } = report;
  const unrecordedMs = unrecordedIn(happenings.trails, fromMs, toMs).reduce(
    (sum, gap) => sum + gap.toMs - gap.fromMs,
    0,
  );
  if (incident === null && unrecordedMs >= Math.min(toMs, happenings.trails.nowMs) - fromMs)
    return [{ text: 'No data for this time range.' }];
  const [episode] = findings.episodes;
  const time = createTimeFormat();
  return [
    ...(incident === null
      ? describeRange(report, time)
      : episode === undefined
        ? [{ lead: incident.title, text: '.' }]
        : describeEpisode(episode, report, time)),
    ...[...describeActions(report), ...describeUnseen(report, unrecordedMs)].map((text) => ({ text })),
  ];
}

/** Says what Rollcall could not see. */
function describeUnseen(
  { happenings: { trails }, findings, fromMs, toMs }: Report,
  unrecordedMs: number,
): string[] {
  const endMs = Math.min(toMs, trails.nowMs);
  const gaps = trails.blind
    .map((gap) => ({ ...gap, ms: Math.min(gap.toMs ?? endMs, endMs) - Math.max(gap.fromMs, fromMs) }))
    .filter(({ ms }) => ms > 0);
  const causes = new Set([
    ...((trails.firstMs ?? Infinity) > fromMs ? ['recording had not started'] : []),
    ...gaps.filter(isUnrecordedGap).map(({ cause }) => DATA_GAP_LABELS[cause]),
  ]);
  const unansweredMs = gaps.reduce((sum, gap) => sum + (isUnrecordedGap(gap) ? 0 : gap.ms), 0);
  return [
    unrecordedMs > 0 &&
      `There is no data for ${formatPreciseDuration(unrecordedMs)} (${[...causes].join('; ')}).`,
    unansweredMs > 0 &&
      `For ${formatPreciseDuration(unansweredMs)}, the cluster returned no member list, so Rollcall relied on its own probes.`,
    findings.instanceAccess === 'none' &&
      'Rollcall could not read the instances, so any impact on them is unknown.',
    findings.instanceAccess === 'some-projects' && 'Rollcall could see only the instances of some projects.',
    !findings.hasEvents && "Rollcall had no access to the cluster's events.",
  ].filter((sentence) => sentence !== false);
}
