/** What LXD's own events are about. */
import type { LifecycleEvent } from '../wire/event.ts';

/** Whether an event is about a member: it acted, or it was acted upon. */
export const concerns = (event: LifecycleEvent, member: string): boolean =>
  event.location === member ||
  event.movedTo === member ||
  event.maintenanceOf === member ||
  event.source === `/1.0/cluster/members/${encodeURIComponent(member)}`;
