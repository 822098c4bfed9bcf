import { describe, expect, it } from 'vitest';
import { MINUTE, NOW_MS, instance, offline } from '#core/domain/testing/snapshots.ts';
import { openRecord } from '../transitions/open-interruptions.ts';
import { createInstances } from './instances.ts';

describe('instances', () => {
  it('take their last known state from a stop event if the member is unreachable', () => {
    const instances = createInstances();
    const [readAtMs, noticedAtMs] = [NOW_MS - 10 * MINUTE, NOW_MS - 9 * MINUTE];
    instances.replace([instance('db', 'node-1'), instance('web', 'node-1')], readAtMs);
    instances.setMembers([offline('node-1')]);
    expect(instances.counts('node-1')?.lastKnown?.running).toBe(2);
    const recordOf = (name: string) => openRecord(instance(name, 'node-1'), readAtMs, noticedAtMs);
    const stop = { atMs: noticedAtMs, seenAtMs: noticedAtMs, isExit: false };
    instances.setRecords([{ ...recordOf('db'), evidence: { stop } }, recordOf('web')]);
    expect(instances.on('node-1').map(({ lastKnown }) => lastKnown)).toEqual([
      { status: 'Stopped', atMs: noticedAtMs },
      { status: 'Running', atMs: readAtMs },
    ]);
  });

  it('are unknown, not empty, before the first list', () => {
    const instances = createInstances();
    instances.put(instance('web', 'node-1'));
    expect(instances.counts('node-1')).toBeNull();
    instances.replace([]);
    expect(instances.counts('node-1')).toMatchObject({ running: 0, containers: 0 });
  });

  it('are counted by status and kind on the member that has them', () => {
    const instances = createInstances();
    instances.replace([
      instance('a', 'node-1'),
      instance('b', 'node-1', { status: 'Stopped', type: 'virtual-machine' }),
      instance('c', 'node-1', { status: 'Starting' }),
      instance('d', 'node-1', { status: 'Frozen' }),
      instance('e', 'node-2', { status: 'Error' }),
      instance('f', 'node-2', { status: 'constructor' }),
    ]);
    expect(instances.counts('node-1')).toEqual({
      running: 1,
      stopped: 1,
      frozen: 1,
      error: 0,
      other: 1,
      containers: 3,
      virtualMachines: 1,
    });
    expect(instances.counts('node-2')).toMatchObject({ error: 1, other: 1, containers: 2 });
  });

  it('reuse the list object for the same input, unless an event intervened', () => {
    const instances = createInstances();
    const list = [instance('web', 'node-1')];
    instances.replace(list);
    const listed = instances.list();
    instances.replace(list);
    expect(instances.list()).toBe(listed);
    instances.remove({ project: 'default', name: 'web' });
    instances.replace(list);
    expect(instances.list()).toEqual(list);
  });

  it('with the same name in two projects are distinct', () => {
    const instances = createInstances();
    instances.replace([instance('web', 'node-1'), instance('web', 'node-1', { project: 'shop' })]);
    expect(instances.on('node-1').map(({ project }) => project)).toEqual(['default', 'shop']);
    instances.remove({ project: 'shop', name: 'web' });
    expect(instances.on('node-1').map(({ project }) => project)).toEqual(['default']);
  });

  it('change member and status on an update', () => {
    const instances = createInstances();
    instances.replace([instance('web', 'node-1')]);
    instances.put(instance('web', 'node-2', { status: 'Stopped' }));
    expect(instances.on('node-1')).toEqual([]);
    expect(instances.counts('node-2')).toMatchObject({ stopped: 1, running: 0 });
  });

  it('reuse the counts object while unchanged', () => {
    const instances = createInstances();
    instances.replace([instance('web', 'node-1')]);
    const count = instances.counts('node-1');
    expect(instances.counts('node-1')).toBe(count);
  });
});
