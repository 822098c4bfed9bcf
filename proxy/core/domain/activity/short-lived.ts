/** Recognizes instances that come and go, such as CI jobs, so that lists can count them in one line. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import { instanceKey, instanceOf } from '../instances/instance-events.ts';
import { nameList } from '../problems/phrases.ts';
import { HOUR_MS } from '../time.ts';
import { actorOf } from './operator.ts';

export const SHORT_LIFE_MS = HOUR_MS;

/** The owner of a snapshot or a file is its instance. */
function ownerOf(event: LifecycleEvent): string | null {
  const instance = instanceOf({ ...event, source: event.source.split('/', 4).join('/') });
  return instance && instanceKey({ ...instance, name: event.source.split('/')[3] ?? '' });
}

/** Returns the events of each instance that was created and deleted within an hour, oldest first. */
export function shortLives<E extends LifecycleEvent>(events: readonly E[]): E[][] {
  const lives: E[][] = [];
  const open = new Map<string, E[]>();
  for (const event of events.toSorted((a, b) => a.atMs - b.atMs)) {
    const owner = ownerOf(event);
    if (owner === null) continue;
    if (event.action === 'instance-created') open.set(owner, []);
    const life = open.get(owner);
    life?.push(event);
    if (event.action !== 'instance-deleted' || life?.[0] === undefined) continue;
    if (event.atMs - life[0].atMs <= SHORT_LIFE_MS) lives.push(life);
    open.delete(owner);
  }
  return lives;
}

/** Returns who created the instances, such as `ci`, or null if that is unknown for one of them. */
export function creatorsOf(lives: readonly (readonly LifecycleEvent[])[]): string | null {
  const creators = lives.map((life) => life.map(actorOf).find((actor) => actor !== null));
  return creators.every((each) => each !== undefined) ? nameList([...new Set(creators)]) : null;
}
