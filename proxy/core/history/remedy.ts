/** Advice for failures of the store. Unlike a full disk or a lock, damage does not pass with time. */

import type { StoreFailure } from './store.ts';

/** For commands, whose advice is a lowercase clause. */
export const RESTORE_ADVICE = 'stop Rollcall and restore a backup as described in docs/history.md#restore';

/** For API errors. `otherwise` applies to every failure but damage. */
export const remedyFor = ({ kind }: StoreFailure, otherwise = 'Try again later.'): string =>
  kind === 'corrupt' ? 'Stop Rollcall and restore a backup. See docs/history.md#restore.' : otherwise;
