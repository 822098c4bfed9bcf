/** Builds tile labels for problems with the pools, networks and instances on a member. */
import type { Reason, ReasonCode } from '~wire/verdict.ts';

type Wording = { noun: string; state: string };

/** A tile leads with the first matching entry, because a missing pool or network often causes the others. */
const WORDING: readonly (readonly [ReasonCode, Wording])[] = [
  ['pool-unavailable', { noun: 'pool', state: 'unavailable' }],
  ['network-unavailable', { noun: 'network', state: 'unavailable' }],
  ['instance-stopped', { noun: 'instance', state: 'stopped' }],
  ['instance-not-restarted', { noun: 'instance', state: 'not restarted' }],
  ['instance-error', { noun: 'instance', state: 'in error' }],
  ['instance-restart-loop', { noun: 'instance', state: 'restarting' }],
];

type HostedProblem = Wording & { name: string; member: string };

function labelsOf(problems: readonly HostedProblem[]): string[] {
  const [first] = problems;
  if (first === undefined) return [];
  const { noun, state, name } = first;
  const count = problems.filter((each) => each.noun === noun && each.state === state).length;
  const more = count < problems.length ? `, +${problems.length - count}` : '';
  const counted = `${count} ${noun}${count === 1 ? '' : 's'}`;
  if (count > 1) return [`${counted} ${state}${more}`, `${count} ${state}`, counted];
  return noun === 'instance'
    ? [`${name} ${state}${more}`, `1 ${state}`, counted]
    : [`${noun} ${name} ${state}${more}`, `${noun} ${state}`, `no ${noun}`];
}

/** Returns the labels by member name, longest first. Notices get no label. */
export function hostedProblemLabels(reasons: readonly Reason[]): ReadonlyMap<string, readonly string[]> {
  const problems = WORDING.flatMap(([code, wording]) =>
    reasons
      .filter((reason) => reason.code === code && reason.level !== 'notice')
      .flatMap(({ members, subjects = [] }) =>
        subjects
          .filter(({ kind }) => kind === wording.noun)
          .flatMap(({ name, member }) =>
            (member === null ? members : [member]).map((host) => ({ ...wording, name, member: host })),
          ),
      ),
  );
  return new Map(
    [...Map.groupBy(problems, ({ member }) => member)].map(([member, own]) => [member, labelsOf(own)]),
  );
}
