/** Writes audit log entries when an action starts and when it ends. */

import { partsOfAction } from '#core/domain/activity/action.ts';
import type { Audit } from '#core/http/audit.ts';
import type { StoredRun } from './stored-run.ts';

/**
 * The audit page matches the start and end entries of an action by this many leading characters of the run
 * ID.
 */
export const ID_PREFIX_LENGTH = 8;

export function writeAudit(audit: Audit, { cluster, run, requester }: StoredRun): void {
  const { verb, what } = partsOfAction(run.action);
  const summary = `${run.id.slice(0, ID_PREFIX_LENGTH)} ${cluster}: ${verb} ${what}`;
  if (run.endedAtMs === null) {
    audit.add('action-begun', requester, requester.address, summary);
    return;
  }
  const result = run.message === null ? run.state : `${run.state}, ${run.message}`;
  audit.add('action-ended', requester, requester.address, `${summary}: ${result}`);
}
