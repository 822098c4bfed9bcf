import type { ClusterResponse } from '#core/wire/api.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { assessmentOf } from '../briefing/assessment.ts';

/** Returns what the proxy sends to a browser for a live snapshot. */
export const responseOf = (snapshot: ClusterSnapshot, seq = 1): ClusterResponse => ({
  seq,
  snapshot,
  changes: [],
  events: [],
  flapping: [],
  moment: null,
  ...assessmentOf(snapshot),
});
