import type { SilenceScope } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { memberDownKey } from './record.ts';

type Silenceable = Pick<ProblemRecord, 'key' | 'subject'> & { causedBy?: string | undefined };

/**
 * Returns a function that finds the first of `silences` that covers one of the open `problems`. A member's silence
 * also covers what its problems have caused. A quorum loss has no single cause.
 */
export function silenceFinder<Scope extends SilenceScope>(
  problems: readonly Silenceable[],
  silences: readonly Scope[],
): (problem: Silenceable) => Scope | undefined {
  const members = new Map(problems.map(({ key, subject }) => [key, subject.member]));
  return ({ subject, causedBy = '' }) =>
    silences.find(({ member, instance }) =>
      instance === undefined
        ? member === null ||
          member === subject.member ||
          member === members.get(causedBy) ||
          causedBy === memberDownKey(member)
        : subject.kind === 'instance' &&
          subject.name === instance.name &&
          subject.project === instance.project,
    );
}
