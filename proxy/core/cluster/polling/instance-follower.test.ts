import { describe, expect, it, vi } from 'vitest';
import { instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { systemClock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { FailureKind } from '#core/wire/snapshot.ts';
import { waitFor } from '#testing/wait-for.ts';
import { createInstances } from '../state/instances.ts';
import { createInstanceFollower } from './instance-follower.ts';

const started = (subject: string, action = 'instance-started') => lifecycle(1, { action, subject });

/**
 * Creates a follower whose list contains `web`. `upstream` defines the server's response for each instance.
 */
function begin(upstream: Record<string, Instance | FailureKind>, now: () => number = Date.now) {
  const instances = createInstances();
  instances.replace([instance('web', 'node-1')]);
  const asked: string[] = [];
  const onReloadNeeded = vi.fn<() => void>();
  const onUpdated = vi.fn<() => void>();
  const stop = new AbortController();
  const follower = createInstanceFollower({
    instances,
    async fetch({ name }) {
      asked.push(name);
      const found = upstream[name] ?? 'not-found';
      return typeof found === 'string'
        ? err({ kind: found, message: found })
        : ok({ value: found, origin: 'https://node-1', ms: 2 });
    },
    onReloadNeeded,
    onUpdated,
    clock: { ...systemClock, nowMs: now },
    signal: stop.signal,
  });
  const statuses = () => Object.fromEntries(instances.on('node-1').map(({ name, status }) => [name, status]));
  return { follower, asked, onTooMuch: onReloadNeeded, onFollowed: onUpdated, statuses, stop };
}

describe('the list of instances', () => {
  it('tracks changed, created and deleted instances', async () => {
    const { follower, onFollowed, statuses } = begin({
      web: instance('web', 'node-1', { status: 'Stopped' }),
      db: instance('db', 'node-1'),
    });
    follower.onEvent(started('web', 'instance-stopped'));
    follower.onEvent(started('db', 'instance-created'));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(statuses()).toEqual({ web: 'Stopped', db: 'Running' });

    const gone = begin({});
    gone.follower.onEvent(started('web', 'instance-deleted'));
    await waitFor(() => expect(gone.onFollowed).toHaveBeenCalled());
    expect(gone.statuses()).toEqual({});
  });

  it.each([
    'instance-exec',
    'instance-file-pushed',
    'instance-snapshot-created',
    'image-created',
    'cluster-enabled',
  ])('is not refetched on %s', async (action) => {
    const { follower, asked } = begin({});
    follower.onEvent(started('web', action));
    expect(asked).toEqual([]);
  });

  it('applies every event of a large burst while the list is delayed', async () => {
    const { follower, onFollowed, statuses } = begin({
      web: instance('web', 'node-1', { status: 'Stopped' }),
    });
    for (let index = 0; index < 5000; index += 1)
      follower.onEvent(started(index === 1 ? 'web' : `a-${index}`));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(statuses()).toEqual({ web: 'Stopped' });
  });

  it('is reloaded when too many instances changed to fetch singly', async () => {
    const { follower, asked, onTooMuch } = begin({});
    for (let index = 0; index < 100; index += 1) follower.onEvent(started(`web-${index}`));
    expect(onTooMuch).toHaveBeenCalled();
    expect(asked.length).toBeLessThan(20);
  });

  it('applies a burst of events while the reload is delayed', async () => {
    const names = Array.from({ length: 30 }, (_, index) => `web-${index}`);
    const { follower, onFollowed, statuses } = begin(
      Object.fromEntries(names.map((name) => [name, instance(name, 'node-1')])),
    );
    for (const name of names) follower.onEvent(started(name));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(Object.keys(statuses())).toHaveLength(31);
  });

  it('is reloaded after a rename to avoid a duplicate', () => {
    const { follower, asked, onTooMuch, statuses } = begin({ shop: instance('shop', 'node-1') });
    follower.onEvent(started('shop', 'instance-renamed'));
    expect(onTooMuch).toHaveBeenCalledOnce();
    expect([asked, statuses()]).toEqual([[], { web: 'Running' }]);
  });

  it('coalesces repeated events for an instance during another fetch', async () => {
    const { follower, asked, onFollowed } = begin({
      web: instance('web', 'node-1'),
      db: instance('db', 'node-1'),
    });
    follower.onEvent(started('db'));
    for (let times = 0; times < 5; times += 1) follower.onEvent(started('web'));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(asked).toEqual(['db', 'web']);
  });

  it('shows only the changed instance as Unknown after a failed fetch', async () => {
    const { follower, onTooMuch, onFollowed, statuses } = begin({ web: 'timeout' });
    follower.onEvent(started('web'));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(onTooMuch).not.toHaveBeenCalled();
    expect(statuses()).toEqual({ web: 'Unknown' });
  });

  it('is reloaded if a new instance cannot be fetched', async () => {
    const { follower, onTooMuch, onFollowed } = begin({ db: 'timeout' });
    follower.onEvent(started('db'));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(onTooMuch).toHaveBeenCalledWith('missed');
  });

  it('is unaffected by an instance in an inaccessible project', async () => {
    const { follower, onTooMuch, onFollowed } = begin({ theirs: 'forbidden' });
    follower.onEvent(started('theirs'));
    await waitFor(() => expect(onFollowed).toHaveBeenCalled());
    expect(onTooMuch).not.toHaveBeenCalled();
  });

  it('is not updated after shutdown', async () => {
    const { follower, stop, onFollowed, statuses } = begin({
      web: instance('web', 'node-1', { status: 'Stopped' }),
    });
    follower.onEvent(started('web'));
    stop.abort();
    await Promise.resolve();
    expect(statuses()).toEqual({ web: 'Running' });
    expect(onFollowed).not.toHaveBeenCalled();
  });
});

describe('a backlog of events', () => {
  it('requests the list urgently once that is cheaper than fetching each instance', () => {
    const { follower, onTooMuch } = begin({});
    for (let index = 0; index < 50; index += 1) follower.onEvent(started(`web-${index}`));
    expect(onTooMuch).toHaveBeenLastCalledWith('burst');
    for (let index = 50; index < 150; index += 1) follower.onEvent(started(`web-${index}`));
    expect(onTooMuch).toHaveBeenLastCalledWith('backlog');
  });

  it('reports its progress and its age until all instances are fetched', async () => {
    const { follower, asked, onFollowed } = begin({}, (): number => 1 + asked.length * 1000);
    const reports: [fetched: number, isBehind: boolean][] = [];
    onFollowed.mockImplementation(() => void reports.push([asked.length, follower.behindSinceMs() !== null]));
    for (let index = 0; index < 5; index += 1) follower.onEvent(started(`web-${index}`));
    await waitFor(() => expect(asked).toHaveLength(5));
    await waitFor(() => expect(follower.behindSinceMs()).toBeNull());
    expect(reports).toEqual([
      [2, true],
      [4, true],
      [5, false],
    ]);
  });
});
