/** Rollcall cannot write its history. This is notified, but says nothing about the cluster's health. */

import { MINUTE_MS } from '#core/domain/time.ts';
import { CLUSTER, type ProblemKind, did, is, seenAt, textParam } from '../kind.ts';
import { atOnce } from '../recovery.ts';

/** The reason of a recording that is paused until the clock is corrected or confirmed. */
export const UNCONFIRMED_CLOCK =
  "Rollcall's clock is behind the end of the history, and other hosts' clocks do not confirm it";

const DAMAGE_STEPS: ReadonlyMap<string, string> = new Map([
  ['corrupt', 'Stop Rollcall and restore a backup.'],
  [
    'corrupt-index',
    'Run "REINDEX SCHEMA rollcall" in PostgreSQL. Restore a backup only if that does not help.',
  ],
]);

export const recording: ProblemKind = {
  detect({ snapshot }) {
    const { state, reason, sinceMs, isHeld, isDamaged, needsReindex } = snapshot.recording;
    const params = { reason, ...(isDamaged && { failure: needsReindex ? 'corrupt-index' : 'corrupt' }) };
    return state === 'recording' || isHeld
      ? []
      : [{ subject: CLUSTER, level: 'notice', since: seenAt(sinceMs), params }];
  },
  recovery: atOnce,
  key: () => 'recording',
  notifies: 'all',
  delayMs: MINUTE_MS,
  label: 'not recording',
  name: () => 'history recording',
  wording: { present: is('failing'), past: did('failed'), resolved: is('working again') },
  // Every page has a banner for it.
  sentence: () => null,
  nextStep(problem) {
    const reason = textParam(problem, 'reason');
    const check =
      reason === UNCONFIRMED_CLOCK
        ? 'Check the time synchronization on its host. If the clock is right, the dashboard links to the steps that confirm it.'
        : 'Check its disk or database.';
    const advice = DAMAGE_STEPS.get(textParam(problem, 'failure')) ?? check;
    return `Rollcall cannot record history${reason === '' ? '' : `: ${reason}`}. ${advice}`;
  },
};
