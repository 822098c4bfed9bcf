import type { LifecycleEvent } from '../../wire/event.ts';

/** Whether the member is the source or the target of the event. */
export const involvesMember = (event: LifecycleEvent, member: string): boolean =>
  event.location === member ||
  event.movedTo === member ||
  event.maintenanceOf === member ||
  event.source === `/1.0/cluster/members/${encodeURIComponent(member)}`;
