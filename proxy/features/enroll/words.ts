/** What a certificate may, in words, and what would be better. */
import type { Enrolled } from './enroll.ts';
import { type Right, type Tried, thoseWith } from '../../lxd/read/rights.ts';

export const listOf = (tried: readonly Tried[], right: Right): string =>
  thoseWith(right, tried).join(', ') || 'nothing';

/**
 * `warning`: it may change something. Rollcall changes nothing, but whoever gets hold of its key might.
 * `better`: what would see more and change no more, where there is such a thing.
 */
export function adviceFor({ rights, grant, hasIdentities }: Enrolled): {
  warning: string | null;
  better: string | null;
} {
  const changes = listOf(rights.writes, 'allowed');
  const projects = grant?.projects ?? [];
  const scope = projects.length === 0 ? '' : ` of ${projects.join(', ')}`;
  const instead =
    grant?.kind === 'identity'
      ? ', or put the identity in a group that may only view'
      : hasIdentities
        ? ', or enroll as an identity in a group that may only view: see docs/enrollment.md'
        : projects.length === 0
          ? ', or enroll with a restricted certificate that names no project, which shows neither instances nor warnings'
          : '. One that names no project may change nothing, and shows no instances';
  if (changes !== 'nothing')
    return {
      warning: `this certificate may change ${changes}${scope}, which Rollcall never does: guard its key${instead}`,
      better: null,
    };
  const isLess = hasIdentities && grant !== null && grant.kind !== 'identity';
  return {
    warning: null,
    better: isLess
      ? 'An identity in a group that may only view would show instances and warnings, too, and change nothing: see docs/enrollment.md.'
      : null,
  };
}
