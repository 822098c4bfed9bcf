/** Describes pool, network and instance problems in the opening paragraph of a report. */
import { formatPreciseDuration } from '../../domain/duration.ts';
import { formatPeriod } from '../../domain/problem-periods.ts';
import type { ProblemPeriod } from '../../wire/problem-period.ts';
import { formatUtc } from './format-time.ts';
import { markdownText } from './markdown-text.ts';

const MAX_PROBLEMS = 3;

function describeTimes(period: ProblemPeriod): string {
  const { fromMs, toMs } = period;
  const times = formatPeriod(period, (atMs) => `${formatUtc(atMs).slice(0, 19)} UTC`);
  if (toMs === null) return `${times}, ongoing at the end of this time range`;
  return fromMs === null ? times : `${times} (${formatPreciseDuration(toMs - fromMs)})`;
}

function describe(period: ProblemPeriod): string {
  const { kind, text, detail } = period;
  const cause = kind === 'instance' && detail !== null ? ` (${markdownText(detail)})` : '';
  const impact = kind !== 'instance' && detail !== null ? ` ${markdownText(detail)}` : '';
  return `**${markdownText(text)}**${cause}, ${describeTimes(period)}.${impact}`;
}

/** Pools and networks come first, because they affect several instances. */
export function describeProblems(periods: readonly ProblemPeriod[]): string {
  const rank = ({ kind, detail }: ProblemPeriod): number =>
    kind === 'instance' ? 1 + Number(detail?.includes('not watched') === true) : 0;
  const listed = periods.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_PROBLEMS);
  const more = periods.length - listed.length;
  const rest = more === 0 ? [] : [`${more} more ${more === 1 ? 'problem is' : 'problems are'} listed below.`];
  return [...listed.map(describe), ...rest].join(' ');
}
