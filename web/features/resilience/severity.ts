import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { FailureScenario } from '~features/resilience/wire/resilience.ts';

/** Worst first. */
const SHAPES = ['offline', 'attention', 'unknown', 'online'] as const satisfies StatusShapeKind[];

/** A scenario is only marked as harmless if every outcome is known and harmless. */
export function shapeOfScenario({ quorum, outcomes }: FailureScenario): (typeof SHAPES)[number] {
  if (quorum.state === 'lost' || outcomes.some(({ leaderCrash }) => leaderCrash?.losesQuorum))
    return 'offline';
  if (
    quorum.doubtful !== undefined ||
    outcomes.some(
      ({ staysDown, overloads, leaderCrash }) =>
        staysDown.length + overloads.length > 0 || leaderCrash !== undefined,
    )
  )
    return 'attention';
  const isKnown = outcomes.length > 0 && outcomes.every(({ unknown }) => unknown === 0);
  return quorum.state === 'holds' && isKnown ? 'online' : 'unknown';
}

const rankOf = (scenario: FailureScenario): number => SHAPES.indexOf(shapeOfScenario(scenario));

/** For the outcome that the table and the headline show. */
export const downCountOf = ({ outcomes }: FailureScenario): number | undefined =>
  outcomes.at(-1)?.staysDown.reduce((sum, { count }) => sum + count, 0);

export const worstFirst = (scenarios: readonly FailureScenario[]): FailureScenario[] =>
  scenarios.toSorted((a, b) => rankOf(a) - rankOf(b) || (downCountOf(b) ?? 0) - (downCountOf(a) ?? 0));
