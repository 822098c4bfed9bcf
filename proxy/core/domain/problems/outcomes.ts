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

/** Whether only the record ended, so that the fault itself can have lasted longer. */
export const isAbandoned = (outcome: string | undefined): outcome is 'unmonitored' | 'dismissed' =>
  outcome === 'unmonitored' || outcome === 'dismissed';

/** These are faults only while their instance is watched. */
const NEEDS_WATCH: ReadonlySet<Described['code']> = new Set([
  'instance-stopped',
  'instance-not-restarted',
  'instance-error',
  'instance-frozen',
  'instance-restart-loop',
]);

export function describeOutcome(
  outcome: keyof typeof OUTCOMES,
  { code, params, level }: Pick<Described, 'code' | 'params'> & { level?: string },
): Predicate {
  if (outcome === 'unmonitored' && NEEDS_WATCH.has(code) && level !== 'notice')
    return is('no longer watched');
  if (params.isUnlisted === true) return was('removed or renamed');
  const [one, many] = OUTCOMES[outcome];
  return outcome === 'dismissed' && params.by
    ? [`${one} by ${params.by}`, `${many} by ${params.by}`]
    : OUTCOMES[outcome];
}
