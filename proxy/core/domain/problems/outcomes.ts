import type { ProblemEnd } from '#core/wire/problem.ts';
import type { Described } from './finding.ts';
import { type Predicate, is, was } from './kind.ts';

/** The wording for a problem that ended without a recovery. */
export const OUTCOMES: Readonly<Record<Exclude<ProblemEnd['outcome'], 'recovered'>, Predicate>> = {
  removed: was('removed from the cluster'),
  maintenance: is('now down for maintenance'),
  unmonitored: is('no longer monitored'),
  dismissed: ['had its problem dismissed', 'had their problems dismissed'],
  stopped: was('stopped on request'),
  superseded: is('now covered by another problem'),
};

export function describeOutcome(
  outcome: keyof typeof OUTCOMES,
  { params }: Pick<Described, 'params'>,
): Predicate {
  if (params.isUnlisted === true) return was('removed or renamed');
  const [one, many] = OUTCOMES[outcome];
  return outcome === 'dismissed' && params.by
    ? [`${one} by ${params.by}`, `${many} by ${params.by}`]
    : OUTCOMES[outcome];
}
