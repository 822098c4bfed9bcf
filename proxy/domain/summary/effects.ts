import type { AffectedInstance } from '../../wire/review.ts';

/** Describes how an instance was affected, for the report and the incident page. */
export const EFFECT_LABELS: Readonly<Record<AffectedInstance['effect'], string>> = {
  unknown: 'Last seen running; state unknown while the member was down',
  'probably-running': 'Last seen running; probably kept running without the daemon',
  stopped: 'Stopped shortly before the member went down',
  dependent: 'Depended on an unavailable pool or network',
  problem: 'Stopped or failed',
};
