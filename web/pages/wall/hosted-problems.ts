/** Builds tile labels for the problems of a member and of its pools, networks and instances. */
import type { Described } from '~domain/problems/kind.ts';
import { CODES, KINDS } from '~domain/problems/registry.ts';
import { isSensed } from '~domain/problems/sensed.ts';

/** Returns the labels, longest first. They lead with the problem that the verdict lists first. */
export function hostedProblemLabels(problems: readonly Described[]): string[] {
  const [first] = problems.toSorted((a, b) => CODES.indexOf(a.code) - CODES.indexOf(b.code));
  if (first === undefined) return [];
  const { kind, name } = first.subject;
  const { label } = KINDS[first.code];
  const count = problems.filter(({ code }) => code === first.code).length;
  const more = count < problems.length ? `, +${problems.length - count}` : '';
  if (kind === 'member') return [`${label}${more}`, label];
  const counted = `${count} ${kind}${count === 1 ? '' : 's'}`;
  if (kind === 'instance' && isSensed(first))
    return [`${count > 1 ? counted : name}: ${label}${more}`, label, counted];
  if (count > 1) return [`${counted} ${label}${more}`, `${count} ${label}`, counted];
  return kind === 'instance'
    ? [`${name} ${label}${more}`, `1 ${label}`, counted]
    : [`${kind} ${name} ${label}${more}`, `${kind} ${label}`, counted];
}
