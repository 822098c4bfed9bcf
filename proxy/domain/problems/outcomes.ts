import type { ProblemEnd } from '../../wire/problem.ts';
import { type Predicate, is, was } from './kind.ts';

/** The wording for a problem that ended without a recovery. */
export const OUTCOMES: Readonly<Record<Exclude<ProblemEnd['outcome'], 'recovered'>, Predicate>> = {
  removed: is('no longer part of the cluster'),
  maintenance: is('now down for maintenance'),
  unmonitored: is('no longer monitored'),
  dismissed: is('no longer expected to run'),
  stopped: was('stopped on request'),
  superseded: is('now covered by another problem'),
};
