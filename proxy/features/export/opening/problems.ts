/** Describes pool, network and instance problems in the opening paragraph of a report. */
import { formatPreciseDuration } from '../../../domain/duration.ts';
import { formatPeriod } from '../../../domain/problem-periods.ts';
import { counted } from '../../../domain/summary/phrases.ts';
import type { ProblemPeriod } from '../../../wire/problem-period.ts';
import type { Passage } from '../../../wire/review.ts';
import { formatUtc } from '../format-time.ts';

const MAX_PROBLEMS = 3;

function describeTimes(period: ProblemPeriod): string {
  const { fromMs, toMs } = period;
  const times = formatPeriod(period, (atMs) => `${formatUtc(atMs).slice(0, 19)} UTC`);
  if (toMs === null) return `${times}, ongoing at the end of this time range`;
  return fromMs === null ? times : `${times} (${formatPreciseDuration(toMs - fromMs)})`;
}

function describe(period: ProblemPeriod): Passage {
  const { kind, text, detail } = period;
  const cause = kind === 'instance' && detail !== null ? ` (${detail})` : '';
  const impact = kind !== 'instance' && detail !== null ? ` ${detail}` : '';
  return { lead: text, text: `, ${describeTimes(period)}${cause}.${impact}` };
}

/** Pools and networks come first, because they affect several instances. */
export function describeProblems(periods: readonly ProblemPeriod[]): Passage[] {
  const rank = ({ kind, detail }: ProblemPeriod): number =>
    kind === 'instance' ? 1 + Number(detail?.includes('not watched') === true) : 0;
  const listed = periods.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_PROBLEMS);
  const more = periods.length - listed.length;
  const rest =
    more === 0 ? [] : [{ text: `There ${more === 1 ? 'was' : 'were'} ${counted(more, 'more problem')}.` }];
  return [...listed.map(describe), ...rest];
}
