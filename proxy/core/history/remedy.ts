/** Advice for failures of the store. Unlike a full disk or a lock, damage does not pass with time. */

import type { StoreFailure } from './store.ts';

/** For commands, whose advice is a lowercase clause. */
export const RESTORE_ADVICE = 'stop Rollcall and restore a backup as described in docs/history.md#restore';

const DAMAGE_ADVICE: ReadonlyMap<string | undefined, { clause: string; sentences: string }> = new Map([
  [
    'corrupt',
    { clause: RESTORE_ADVICE, sentences: 'Stop Rollcall and restore a backup. See docs/history.md#restore.' },
  ],
  [
    'corrupt-index',
    {
      clause:
        'run "REINDEX SCHEMA rollcall" in PostgreSQL, and restore a backup only if that does not help, as described in docs/store.md#damaged-index',
      sentences:
        'Run "REINDEX SCHEMA rollcall" in PostgreSQL. Restore a backup only if that does not help. See docs/store.md#damaged-index.',
    },
  ],
]);

/** For commands and the log. Undefined for every kind of failure but damage. */
export const damageAdvice = (kind: string | undefined): string | undefined => DAMAGE_ADVICE.get(kind)?.clause;

/** For API errors. `otherwise` applies to every failure but damage. */
export const remedyFor = ({ kind }: StoreFailure, otherwise = 'Try again later.'): string =>
  DAMAGE_ADVICE.get(kind)?.sentences ?? otherwise;

export const isDamage = ({ kind }: StoreFailure): boolean => DAMAGE_ADVICE.has(kind);
