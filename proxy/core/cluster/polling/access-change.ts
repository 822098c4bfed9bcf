/**
 * Detects that the certificate gained or lost access to instances. Servers check permissions when an event
 * socket opens, so an open socket would keep filtering events by the old permissions.
 */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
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

/**
 * Detects instances in a new project that has sent no event. LXD resolves even a server-wide permission to the
 * projects that exist when the socket opens (`eventsSocket` in lxd/events.go).
 */
export function detectSilentProject(
  onFound: () => void,
): (list: readonly Instance[] | null, events: readonly Pick<LifecycleEvent, 'project'>[]) => void {
  let previous: readonly Instance[] | null = null;
  const covered = new Set<string>();
  return (list, events) => {
    for (const { project } of events) covered.add(project ?? 'default');
    if (list === null || list === previous) return;
    const sizeBefore = covered.size;
    for (const { project } of list) covered.add(project);
    const isFound = previous !== null && covered.size > sizeBefore;
    previous = list;
    if (isFound) onFound();
  };
}
