/** Summarizes predicted failures in words. */

import { nameList } from '#core/domain/problems/phrases.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { DownCause, FailureOutcome, FailureScenario, Overload } from '../wire/resilience.ts';

const CAUSE_LABELS: Readonly<Record<DownCause, string>> = {
  'healing-off': 'no healing',
  'no-quorum': 'no quorum',
  'local-storage': 'local storage',
  'local-device': 'local device',
  'no-target': 'no eligible member',
  'no-autostart': 'autostart off',
  'start-protected': 'protected from starting',
  'stop-mode': 'set to stop',
};

const QUORUM_LABELS = {
  holds: 'quorum holds',
  lost: 'quorum is lost',
  unknown: 'quorum is unknown',
} as const;

const describeQuorum = ({ state, doubtful }: FailureScenario['quorum']): string =>
  doubtful === undefined
    ? QUORUM_LABELS[state]
    : `quorum is at risk because ${nameList(doubtful)} may be down`;

export const conjugate = (count: number, verb: string): string => (count === 1 ? `${verb}s` : verb);

/** Rounds up, so that an overload never reads as 100%. */
export const describeOverload = ({ member, share, isCertain, hugePages }: Overload): string =>
  hugePages
    ? `${member} ${isCertain ? 'runs' : 'may run'} out of huge pages`
    : `${member} ${isCertain ? 'reaches' : 'may reach'} ${Math.ceil(share * 100 - 1e-9)}% of its memory`;

const describeLeaderCrash = ({ losesQuorum }: { losesQuorum: boolean }): string =>
  losesQuorum ? 'the leader can crash and break quorum' : 'the leader can crash';

export function describeOutcome(outcome: Omit<FailureOutcome, 'summary'>): string {
  const { restarts, staysDown, unknown, overloads, leaderCrash } = outcome;
  const counts: [count: number, predicate: string][] = [
    [restarts, `${conjugate(restarts, 'restart')} elsewhere`],
    ...staysDown.map(({ cause, count }): [number, string] => [
      count,
      `${conjugate(count, 'stay')} down (${CAUSE_LABELS[cause]})`,
    ]),
    [unknown, `${unknown === 1 ? 'has' : 'have'} an unknown outcome`],
  ];
  const parts = counts
    .filter(([count]) => count > 0)
    .map(([count, predicate], index) => `${index === 0 ? counted(count, 'instance') : count} ${predicate}`);
  if (parts.length === 0) parts.push('no running instance is affected');
  if (leaderCrash !== undefined) parts.unshift(describeLeaderCrash(leaderCrash));
  const [worst, ...others] = overloads;
  if (worst !== undefined) parts.push(describeOverload(worst));
  if (others.length > 0) parts.push(`${counted(others.length, 'other member')} may also run out of memory`);
  return parts.join(', ');
}

type Scenario = Omit<FailureScenario, 'summary'>;

export function conditionOf({ kind, name, members }: Scenario): string {
  if (kind === 'domain') return `If failure domain ${name} fails`;
  return members.length === 0
    ? 'If no member fails'
    : `If ${nameList(members)} ${conjugate(members.length, 'fail')}`;
}

export function describeScenario(scenario: Scenario, isStandalone: boolean): string {
  const quorum = isStandalone ? [] : [describeQuorum(scenario.quorum)];
  const [first, second] = scenario.outcomes;
  if (first?.leaderCrash?.losesQuorum === true) {
    const alternative =
      second === undefined ? '' : ` Without healing, ${quorum.join('')}, ${second.summary}.`;
    return `${conditionOf(scenario)}: with healing, ${first.summary}.${alternative}`;
  }
  if (first !== undefined && second !== undefined)
    return `${conditionOf(scenario)}: ${quorum.join('')}. With healing, ${first.summary}. Without healing, ${second.summary}.`;
  const effect = first?.summary ?? 'the effect on instances is unknown';
  return `${conditionOf(scenario)}: ${[...quorum, effect].join(', ')}.`;
}

export const downCount = ({ staysDown }: FailureOutcome): number =>
  staysDown.reduce((total, { count }) => total + count, 0);

/** Describes the worst failure of a single member: lost quorum, a crash of the leader, downtime, then an overload. */
export function describeWorstFailure(scenarios: readonly FailureScenario[], isStandalone: boolean): string {
  if (scenarios.length === 0) return 'No member is known to be up.';
  const lost = scenarios.filter(
    ({ quorum, outcomes }) => quorum.state === 'lost' && outcomes[0]?.leaderCrash === undefined,
  );
  const critical = lost.length > 0 ? lost : scenarios.filter(({ quorum }) => quorum.doubtful !== undefined);
  if (critical[0] !== undefined) {
    const names = critical.map(({ name }) => name);
    const subject = names.length > 2 ? `any of ${nameList(names)}` : names.join(' or ');
    return `If ${subject} fails, ${describeQuorum(critical[0].quorum)}.`;
  }
  const [crash] = scenarios
    .flatMap(({ name, outcomes: [outcome, alternative] }) =>
      outcome?.leaderCrash ? { name, ...outcome.leaderCrash, isConditional: alternative !== undefined } : [],
    )
    .toSorted((a, b) => Number(b.losesQuorum) - Number(a.losesQuorum));
  if (crash === undefined) return describeWorstOutcome(scenarios, isStandalone);
  return crash.isConditional
    ? `${describeWorstOutcome(scenarios, isStandalone)} If ${crash.name} fails and healing is on, ${describeLeaderCrash(crash)}.`
    : `If ${crash.name} fails, ${describeLeaderCrash(crash)}.`;
}

function describeWorstOutcome(scenarios: readonly FailureScenario[], isStandalone: boolean): string {
  // If healing is unknown, the second outcome is that of the server's default, which the page's table shows too.
  const outcomes = scenarios.flatMap(({ name, outcomes: [first, unhealed] }) =>
    first === undefined ? [] : { name, outcome: unhealed ?? first, isConditional: unhealed !== undefined },
  );
  const ifFails = ({ name, isConditional }: { name: string; isConditional: boolean }): string =>
    `If ${name} fails${isConditional ? ' and healing is off (the default)' : ''}`;
  const [worst] = outcomes.toSorted((a, b) => downCount(b.outcome) - downCount(a.outcome));
  const down = worst === undefined ? 0 : downCount(worst.outcome);
  if (worst !== undefined && down > 0)
    return `${ifFails(worst)}, ${counted(down, 'instance')} ${conjugate(down, 'stay')} down.`;
  const [overloaded] = outcomes
    .flatMap((each) => each.outcome.overloads.map((overload) => ({ ...each, overload })))
    .toSorted((a, b) => b.overload.share - a.overload.share);
  if (overloaded !== undefined) return `${ifFails(overloaded)}, ${describeOverload(overloaded.overload)}.`;

  const isEffectKnown = outcomes.length > 0 && outcomes.every(({ outcome }) => outcome.unknown === 0);
  if (isStandalone)
    return isEffectKnown ? 'No instance is running.' : 'If the server fails, all of its instances stay down.';
  if (scenarios.some(({ quorum }) => quorum.state === 'unknown'))
    return 'It is unknown whether quorum holds if a member fails.';
  if (isEffectKnown && outcomes.some(({ isConditional }) => isConditional))
    return 'If healing is off (the default), the cluster survives the loss of any one member.';
  return isEffectKnown
    ? 'The cluster survives the loss of any one member, and no instance stays down.'
    : 'The cluster survives the loss of any one member. The effect on instances is unknown.';
}
