/**
 * Detects that the certificate gained or lost access to instances. Servers check permissions when an event
 * socket opens, so an open socket would keep filtering events by the old permissions.
 */

import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** Returns a function to call with each snapshot. */
export function detectAccessChange(onChange: () => void): (snapshot: ClusterSnapshot) => void {
  let previous: 'ok' | 'refused' | null = null;
  return ({ rings: slowPolls }) => {
    const { status } = slowPolls.instances;
    if (status !== 'ok' && status !== 'refused') return;
    const hasChanged = previous !== null && previous !== status;
    previous = status;
    if (hasChanged) onChange();
  };
}
