/** Builds tile labels for the problems of a member and of its pools, networks and instances. */
import type { Detected } from '~domain/problems/kind.ts';
import { CODES, KINDS } from '~domain/problems/registry.ts';
import { isSensed } from '~domain/problems/sensed.ts';

const rankOf = ({ code, level }: Detected): number =>
  CODES.indexOf(code) + (level === 'notice' ? CODES.length : 0);

/** Returns the labels, longest first. They lead with the problem that the verdict lists first. */
export function hostedProblemLabels(problems: readonly Detected[]): string[] {
  const [first] = problems.toSorted((a, b) => rankOf(a) - rankOf(b));
  if (first === undefined) return [];
  const { kind, name } = first.subject;
  const { label } = KINDS[first.code];
  const names = problems.filter(({ code }) => code === first.code).map(({ subject }) => subject.name);
  const count = names.length;
  const more = count < problems.length ? `, +${problems.length - count}` : '';
  if (kind === 'member') return [`${label}${more}`, label];
  const counted = `${count} ${kind}${count === 1 ? '' : 's'}`;
  if (kind === 'instance' && isSensed(first))
    return [`${count > 1 ? counted : name}: ${label}${more}`, label, counted];
  const counts = [`${counted} ${label}${more}`, `${count} ${label}`, counted];
  if (kind === 'instance') return [`${names.join(', ')} ${label}${more}`, ...counts];
  return count > 1 ? counts : [`${kind} ${name} ${label}${more}`, `${kind} ${label}`, counted];
}
