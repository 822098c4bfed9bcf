/** Words the conditions under which `findEnded` resolves an incident. */

import { innerClauseOf, predicateOf } from '../../../core/domain/problems/describe.ts';
import { has } from '../../../core/domain/problems/kind.ts';
import { formatDuration } from '../../../core/domain/text/duration.ts';
import type { TrackedProblem } from '../../../core/history/stored/incident-state.ts';
import type { LiveIncident } from '../../../core/wire/incident.ts';
import { dampingOf, hasKind, isDamped } from './tracked-problem.ts';

/** Only one is shown. The others take its place if it ends before the next evaluation. */
const MAX_PROBLEMS = 5;

export function waitsFor(
  problems: readonly TrackedProblem[],
  afterMs: number,
): NonNullable<LiveIncident['waitsFor']> {
  const open = problems.filter(({ isOpen }) => isOpen).filter(hasKind);
  const damped = Map.groupBy(open.filter(isDamped), ({ cause }) => cause);
  const stable = has(`been stable for ${formatDuration(dampingOf(afterMs))}`);
  const settling = [...damped.values()].map((alike) => innerClauseOf(alike, stable).text).join(' and ');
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
