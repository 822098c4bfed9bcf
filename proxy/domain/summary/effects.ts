import type { AffectedInstance } from '../../wire/review.ts';

const EFFECT_LABELS: Readonly<Record<AffectedInstance['effect'], string>> = {
  unknown: 'Last seen running; state unknown while the member was down',
  'probably-running': 'Last seen running; probably kept running without the daemon',
  stopped: 'Stopped shortly before the member went down',
  dependent: 'Depended on an unavailable pool or network',
  problem: 'Stopped or failed',
  degraded: 'Had a problem other than downtime',
};

const OUTCOME_LABELS: Readonly<Record<NonNullable<AffectedInstance['outcome']>, string>> = {
  keptRunning: 'Kept running',
  restarted: 'Went down with its member and restarted',
  healed: 'Restarted on another member',
  failed: 'Went down with its member and did not restart by itself',
  removed: 'Lost when its member was removed',
};

/** Describes how an instance was affected, for the report. */
export const effectLabel = ({ effect, outcome }: AffectedInstance): string =>
  outcome === undefined ? EFFECT_LABELS[effect] : OUTCOME_LABELS[outcome];
