/** Describes the incidents of a time range, worst first, and then its planned work. */
import { endOf, isFault, isReported, problemsWithin } from '../../../domain/problems/interval.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import type { Passage } from '../../../wire/review.ts';
import { describeEpisode, headlineOf, listProblems } from './episode.ts';
import { MAX_DESCRIBED, type TimeFormat, listOf } from './wording.ts';
import type { Report } from '../report-data.ts';

export function describeRange(report: Report, time: TimeFormat): Passage[] {
  const { happenings, fromMs, toMs, madeAtMs, findings } = report;
  const [worst, ...others] = findings.episodes;
  const problems = problemsWithin(happenings.trails, fromMs, toMs);
  const unwatched = problems.filter((each) => isReported(each) && !isFault(each));
  const maintained = problems.flatMap(({ planned, subject }) => (planned ? (subject.member ?? []) : []));
  const passages = worst === undefined ? [] : describeEpisode(worst, report, time);
  if (worst !== undefined && (worst.since.atMs < fromMs || Math.min(endOf(worst), madeAtMs) > toMs))
    passages.push({ text: 'This report covers only part of the incident.' });
  if (others.length > 0) {
    const which = others.length > MAX_DESCRIBED ? `, of which these ${MAX_DESCRIBED} were the worst` : '';
    passages.push(
      { text: `This range has ${counted(others.length, 'more incident')}${which}.` },
      ...others.slice(0, MAX_DESCRIBED).map((each) => headlineOf(each, time, madeAtMs)),
    );
  }
  passages.push(...listProblems(unwatched, time, madeAtMs).map((text) => ({ text })));
  if (passages.length === 0) passages.push({ text: 'No outage was recorded.' });
  if (maintained.length > 0) passages.push({ text: `There was planned work on ${listOf(maintained)}.` });
  return passages;
}
