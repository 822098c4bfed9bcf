/** The events of snapshots and backups. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import { SECOND_MS } from '../time.ts';

/** These are routine for an instance, but take space in its pool. */
export const COPY_EVENT = /^(?:instance|storage-volume)-(?:snapshot|backup)-created$/;

const FREEZE_GAP_MS = 10 * SECOND_MS;

/** Some storage drivers freeze an instance for a snapshot or backup. A freeze that did not end is kept. Takes the oldest first. */
export function withoutCopyFreezes<E extends LifecycleEvent>(events: readonly E[]): E[] {
  const ownerOf = ({ project, source }: E): string =>
    `${project ?? 'default'} ${source.split('/', 4).join('/')}`;
  const freezes = [...Map.groupBy(events, ownerOf).values()].flatMap((own) => {
    const copies = own.filter(({ action }) => COPY_EVENT.test(action));
    const others = own.filter(({ action }) => !/-(?:snapshot|backup)-/.test(action));
    return others.flatMap((pause, index) => {
      const resume = others[index + 1];
      if (pause.action !== 'instance-paused' || resume?.action !== 'instance-resumed') return [];
      // A copy during the freeze found the instance paused by someone else.
      const isForCopy = copies.some(({ atMs }) =>
        [pause.atMs - atMs, atMs - resume.atMs].some((gapMs) => gapMs >= 0 && gapMs <= FREEZE_GAP_MS),
      );
      return isForCopy ? [pause, resume] : [];
    });
  });
  const omitted = new Set(freezes);
  return events.filter((event) => !omitted.has(event));
}
