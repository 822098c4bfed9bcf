/** The properties of each cause of a problem. */
import { LEVEL_RANK } from '../../../domain/problems/record.ts';
import { MINUTE_MS } from '../../../domain/time.ts';
import type { Problem, Severity } from '../../../wire/incident.ts';

/** The problems of the database share one key, because they replace each other during an outage. */
export const DATABASE_KEY = 'cluster/database';
export const UNREACHABLE_KEY = 'cluster/unreachable';
export const memberDownKey = (name: string): string => `member-down/${name}`;

/** How long a problem must last, if that is longer than the configured delay. */
const MIN_DURATIONS: Readonly<Record<string, number>> = {
  'pool-full': MINUTE_MS,
  'certificate-expiring': MINUTE_MS,
  recording: MINUTE_MS,
  'memory-full': 5 * MINUTE_MS,
  slow: 5 * MINUTE_MS,
};
export const delayOf = ({ cause }: Pick<Problem, 'cause'>, afterMs: number): number =>
  Math.max(afterMs, MIN_DURATIONS[cause] ?? 0);

/** Causes that concern availability and often trigger each other, least serious first. */
const OUTAGE_CAUSES = [
  'electing',
  'member-down',
  'cluster-unreadable',
  'cluster-unreachable',
  'database-down',
  'quorum-lost',
];
export const isOutage = ({ cause }: Pick<Problem, 'cause'>): boolean => OUTAGE_CAUSES.includes(cause);

type Ranked = Pick<Problem, 'cause' | 'severity'>;

/** Sorts the most serious problem first. */
export const compareSeriousness = (a: Ranked, b: Ranked): number =>
  LEVEL_RANK[b.severity] - LEVEL_RANK[a.severity] ||
  OUTAGE_CAUSES.indexOf(b.cause) - OUTAGE_CAUSES.indexOf(a.cause);

export const worstSeverity = (items: readonly { severity: Severity }[]): Severity =>
  items.reduce<Severity>(
    (worst, { severity }) => (LEVEL_RANK[severity] > LEVEL_RANK[worst] ? severity : worst),
    'degraded',
  );

/** Whether no server responds. For a standalone server, that is a problem of its only member. */
export const isTotalOutage = ({ cause, severity }: Ranked): boolean =>
  cause === 'cluster-unreachable' || (cause === 'member-down' && severity === 'unknown');
