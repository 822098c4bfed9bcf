/**
 * Detects that the certificate gained or lost access to instances, or gained their hidden keys. Servers check permissions when an event
 * socket opens, so an open socket would keep filtering events by the old permissions.
 */

import { hidesUserKeys } from '#core/domain/access/grant.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** Returns a function to call with each snapshot. */
export function detectAccessChange(onChange: () => void): (snapshot: ClusterSnapshot) => void {
  let previous: 'ok' | 'refused' | null = null;
  let hadHiddenKeys = false;
  return ({ rings: slowPolls, trust: { grant } }) => {
    const { status } = slowPolls.instances;
    if (status !== 'ok' && status !== 'refused') return;
    const hasGainedKeys = hadHiddenKeys && !hidesUserKeys(grant);
    const hasChanged = hasGainedKeys || (previous !== null && previous !== status);
    hadHiddenKeys = hidesUserKeys(grant);
    previous = status;
    if (hasChanged) onChange();
  };
}
