import { describe, expect, it } from 'vitest';
import { instanceId } from '#core/domain/instances/instance.ts';
import { instance } from '#core/domain/testing/snapshots.ts';
import { toEvent } from '#core/lxd/read/events.ts';
import { systemClock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { FailureKind } from '#core/wire/snapshot.ts';
import { createInstances } from '../state/instances.ts';
import { trackOmissions } from './omitted-instances.ts';

function begin(count: number, respond: (name: string) => FailureKind | 'found') {
  const all = Array.from({ length: count }, (_, index) => instance(`c${index}`, 'node-1'));
  const instances = createInstances();
  let nowMs = 1000;
  instances.replace(all, nowMs);
  const asked: string[] = [];
  const omissions = trackOmissions({
    instances,
    isWatched: ({ name }) => name === 'c950',
    clock: { ...systemClock, nowMs: () => nowMs },
    signal: new AbortController().signal,
    async read({ name }, origin) {
      asked.push(name);
      const kind = respond(name);
      return kind === 'found'
        ? ok({ value: instance(name, 'node-1', { status: 'Stopped' }), origin, ms: 1 })
        : err({ kind, message: '' });
    },
  });
  return {
    all,
    instances,
    asked,
    statuses: () => instances.list()?.map(({ status }) => status),
    announceDeletion(name: string) {
      nowMs += 1;
      const metadata = { action: 'instance-deleted', source: `/1.0/instances/${name}` };
      const frame = toEvent({ type: 'lifecycle', metadata }, nowMs);
      if (frame?.type === 'lifecycle') omissions.onEvent(frame.event);
    },
    /** Returns whether the list is complete after the check. */
    async list(value: Instance[], { ms = 10, currentAfterMs = 0 } = {}) {
      nowMs += 1000;
      const checked = await omissions.check({ value, origin: '', ms }, nowMs);
      instances.replace(checked.value.instances, nowMs, { ...checked.value, currentAfterMs });
      return checked.leftOut === null;
    },
  };
}

describe('an instance that a list omits', () => {
  it('is read on its own', async () => {
    const { list, statuses } = begin(1, () => 'found');
    expect([await list([]), statuses()]).toEqual([true, ['Stopped']]);
  });

  it('does not turn the placeholders of a member that missed the list into errors', async () => {
    const { list, statuses } = begin(3, () => 'found');
    const placeholder = instance('c0', 'node-1', { status: 'Error', createdAtMs: null });
    await list([placeholder]);
    expect(statuses()).toEqual(['Unknown', 'Stopped', 'Stopped']);
    await list([placeholder, instance('c1', 'node-1')]);
    expect(statuses()).toEqual(['Error', 'Running', 'Stopped']);
  });

  it.each(['not-found', 'forbidden'] as const)('is removed if that request is %s', async (kind) => {
    const { list, statuses } = begin(1, () => kind);
    expect([await list([]), statuses()]).toEqual([true, []]);
  });

  it('keeps a current reading with its time, and then becomes Unknown', async () => {
    const { list, statuses, instances } = begin(1, () => 'lxd-error');
    expect([await list([]), statuses()]).toEqual([false, ['Running']]);
    await list([], { currentAfterMs: 1500 });
    expect(instances.list()).toMatchObject([
      { status: 'Unknown', lastKnown: { status: 'Running', atMs: 1000 } },
    ]);
  });

  it('is Unknown if only history has it', async () => {
    const { all, list, statuses, instances } = begin(1, () => 'timeout');
    instances.clear();
    instances.restore({ list: all, readAtMs: 500, records: [] });
    await list([]);
    expect([statuses(), [...instances.omitted()]]).toEqual([['Unknown'], all.map(instanceId)]);
    await list(all);
    expect([statuses(), instances.omitted().size]).toEqual([['Running'], 0]);
  });

  it('is removed without a request after its deletion event', async () => {
    const { list, statuses, asked, announceDeletion } = begin(1, () => 'timeout');
    announceDeletion('c0');
    expect([await list([]), statuses(), asked]).toEqual([true, [], []]);
  });

  it('is not removed by the event of an earlier instance with its name', async () => {
    const { all, list, statuses, announceDeletion } = begin(1, () => 'timeout');
    announceDeletion('c0');
    await list([...all]);
    await list([]);
    expect(statuses()).toEqual(['Running']);
  });
});

it('reads an omitted instance first, and again, if it is watched', async () => {
  const { list, asked } = begin(1000, () => 'found');
  for (let round = 0; round < 3; round += 1) await list([]);
  expect(asked.filter((name) => name === 'c950')).toHaveLength(3);
});

it('doubts a slow list only while there is nothing to compare it with', async () => {
  const listed = [instance('db', 'node-1')];
  const { list } = begin(0, () => 'found');
  expect([await list(listed, { ms: 3100 }), await list(listed, { ms: 3100 })]).toEqual([false, true]);
  expect(await begin(0, () => 'found').list(listed)).toBe(true);
});

describe('an empty list instead of 900 instances', () => {
  it.each(['found', 'lxd-error'] as const)('causes few requests if their result is %s', async (result) => {
    const { list, asked, instances } = begin(900, () => result);
    await list([]);
    expect(asked.length).toBeLessThan(15);
    expect(instances.size()).toBe(900);
  });

  it('leads to other instances each time', async () => {
    const { list, asked } = begin(900, () => 'lxd-error');
    for (let round = 0; round < 3; round += 1) await list([]);
    expect(new Set(asked).size).toBe(asked.length);
  });

  it('is accepted if it was prompt and a large sample is gone', async () => {
    const { list, asked, instances } = begin(900, () => 'not-found');
    expect([await list([]), instances.size()]).toEqual([true, 0]);
    expect(asked.length).toBeLessThan(105);
  });

  it('removes only the confirmed instances if it was slow', async () => {
    const { list, asked, instances } = begin(900, () => 'not-found');
    await list([], { ms: 3100 });
    expect(instances.size()).toBe(900 - asked.length);
  });

  it('removes only the confirmed instances if one of the sample exists', async () => {
    const { list, asked, instances } = begin(900, (name) => (name === 'c50' ? 'found' : 'not-found'));
    await list([]);
    expect(instances.size()).toBe(901 - asked.length);
  });
});
