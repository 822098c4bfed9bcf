/** Words the conditions under which `findEnded` resolves an incident. */

import { causeOf, innerClauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import type { Described } from '#core/domain/problems/finding.ts';
import { has } from '#core/domain/problems/kind.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { LiveIncident } from '#core/wire/incident.ts';
import { dampingOf, hasKind, isDamped } from './tracked-problem.ts';

/** Only one is shown. The others take its place if it ends before the next evaluation. */
const MAX_PROBLEMS = 5;

function stableClause(damped: readonly Described[], forMs: number): string {
  const stable = has(`been stable for ${formatDuration(forMs)}`);
  const subjects = new Set(damped.map((each) => innerClauseOf([each], ['', '']).text.trimEnd()));
  const areAlike = subjects.size <= 1 || new Set(damped.map(causeOf)).size === 1;
  return areAlike ? innerClauseOf(damped, stable).text : `${nameList([...subjects])} ${stable[1]}`;
}

export function waitsFor(
  problems: readonly TrackedProblem[],
  afterMs: number,
): NonNullable<LiveIncident['waitsFor']> {
  const open = problems.filter(({ isOpen }) => isOpen).filter(hasKind);
  const settling = stableClause(open.filter(isDamped), dampingOf(afterMs));
  return [
    ...open
      .filter(({ status }) => status !== 'clear')
      .slice(0, MAX_PROBLEMS)
      .map((each) => ({
        problem: each.key,
        clause: innerClauseOf([each], predicateOf(each, 'resolved')).text,
      })),
    { problem: null, clause: settling || `the recovery has lasted ${formatDuration(afterMs)}` },
  ];
}
