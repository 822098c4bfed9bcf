import { describe, expect, it, vi } from 'vitest';
import type { Clock } from '#core/util/clock.ts';
import { maintain } from '../maintenance.ts';
import { named, createTestWorld } from '../testing/test-world.ts';
import type { TestWorld } from '../testing/test-world.ts';
import { apiInstance } from './api-instance.ts';
import type { Instance } from './instance.ts';
import { ListCache } from './list-cache.ts';
import { secretPrefix } from './settings.ts';

const on = ({ instances, world }: TestWorld, name: string): Instance[] =>
  instances.list().filter(({ memberId }) => memberId === named(world, name).id);

/** A frozen instance is stopped like a running one, and is not frozen again. */
const afterRestart = (status: Instance['status']): Instance['status'] =>
  status === 'Frozen' ? 'Running' : status;

const passEvacuation = ({ clock }: TestWorld): void => clock.advance(3000);

describe('the initial instances', () => {
  const stage = createTestWorld(3, 1, 200);
  const all = stage.instances.list();

  it('match the requested count and cover every kind and three projects', () => {
    expect(all).toHaveLength(200);
    const kinds = (of: (instance: Instance) => unknown) => new Set(all.map(of));
    expect(kinds(({ project }) => project)).toEqual(new Set(['batch', 'default', 'web']));
    expect(kinds(({ status }) => status)).toEqual(new Set(['Running', 'Stopped', 'Frozen', 'Error']));
    expect(kinds(({ type }) => type)).toEqual(new Set(['container', 'virtual-machine']));
    expect(kinds(({ memberId }) => memberId)).toEqual(new Set([1, 2, 3]));
    expect(kinds(({ pool }) => pool)).toEqual(new Set(['local', 'remote']));
    expect(kinds(({ project, name }) => `${project}/${name}`).size).toBe(200);
  });

  it('are sorted by project and name, and deterministic per seed', () => {
    const keys = all.map(({ project, name }) => `${project} ${name}`);
    expect(keys).toEqual(keys.toSorted());
    expect(createTestWorld(3, 1, 200).instances.list()).toEqual(all);
    expect(createTestWorld(3, 2, 200).instances.list()).not.toEqual(all);
  });

  it('have a creation time before their last use', () => {
    for (const { createdAtMs, lastUsedAtMs } of all) {
      expect(createdAtMs).toBeLessThan(stage.clock.nowMs());
      if (lastUsedAtMs !== null) expect(lastUsedAtMs).toBeGreaterThanOrEqual(createdAtMs);
    }
  });

  it('have 2 to 4 kB of JSON each, with secrets in config, devices and user data', () => {
    const written = all.map((instance) => apiInstance(instance, { seed: 1, location: 'node-1' }));
    for (const each of written) {
      const { length } = JSON.stringify(each);
      expect(length).toBeGreaterThan(2000);
      expect(length).toBeLessThan(4100);
      expect(each.config['user.password']).toContain(secretPrefix);
      expect(each.expanded_config['cloud-init.user-data']).toContain(secretPrefix);
    }
    expect(written.some(({ devices }) => JSON.stringify(devices).includes(secretPrefix))).toBe(true);
  });
});

describe('an evacuation', () => {
  it('moves what is on the shared pool, stops the rest, and restoring undoes both', () => {
    const stage = createTestWorld(3, 1, 60, 'incus-6');
    const member = named(stage.world, 'node-2');
    const before = on(stage, 'node-2');
    const actions: string[] = [];
    stage.events.subscribe(({ metadata }) => {
      if ('action' in metadata) actions.push(metadata.action);
    });
    maintain('evacuate', member, stage);
    expect(on(stage, 'node-2')).toEqual(before);
    passEvacuation(stage);
    const left = on(stage, 'node-2');
    expect(left.map(({ name }) => name)).toEqual(
      before.filter(({ pool }) => pool === 'local').map(({ name }) => name),
    );
    expect(left.length).toBeLessThan(before.length);
    expect(left.map(({ status }) => status)).not.toContain('Running');
    const moved = before.filter(({ pool }) => pool === 'remote');
    for (const { project, name, status } of moved) {
      expect(stage.instances.find(project, name)).toMatchObject({ status: afterRestart(status) });
    }
    expect(actions).toContain('instance-shutdown');
    expect(actions).toContain('instance-migrated');

    maintain('restore', member, stage);
    passEvacuation(stage);
    const facts = ({ name, project, status, memberId }: Instance) => ({ name, project, status, memberId });
    expect(on(stage, 'node-2').map(facts)).toEqual(
      before.map((each) => facts({ ...each, status: afterRestart(each.status) })),
    );
  });

  it('handles every instance before it ends, even if timers fire out of order', () => {
    const stage = createTestWorld(3, 1, 60);
    const waiting: (() => void)[] = [];
    const clock: Clock = {
      ...stage.clock,
      setTimeout(run) {
        waiting.push(run);
        return () => {};
      },
    };
    const { id } = maintain('evacuate', named(stage.world, 'node-2'), { ...stage, clock });
    while (waiting.length > 0) waiting.pop()?.();
    expect(stage.operations.get(id)?.operation.status).toBe('Success');
    expect(
      on(stage, 'node-2').filter(({ pool, status }) => pool === 'remote' || status === 'Running'),
    ).toEqual([]);
  });

  it('does not restart a manually stopped instance on restore', () => {
    const stage = createTestWorld(3, 1, 60);
    const member = named(stage.world, 'node-2');
    maintain('evacuate', member, stage);
    passEvacuation(stage);
    const [stopped] = on(stage, 'node-2').filter(({ lastPower }) => lastPower === 'RUNNING');
    if (!stopped) throw new Error('none was stopped');
    stage.instances.setStatus(stopped, 'Running');
    stage.instances.setStatus({ ...stopped, status: 'Running' }, 'Stopped');
    maintain('restore', member, stage);
    passEvacuation(stage);
    expect(stage.instances.find(stopped.project, stopped.name)?.status).toBe('Stopped');
  });
});

describe('an instance', () => {
  it('emits lifecycle events and is updated immutably', () => {
    const { instances, events, world, clock } = createTestWorld(2);
    const heard = vi.fn();
    events.subscribe((frame) => heard(frame));
    const member = named(world, 'node-1');
    const made = instances.create({ name: 'c1', project: 'web', type: 'container', member, pool: 'local' });
    clock.advance(1000);
    instances.setStatus(made, 'Running');
    const running = instances.find('web', 'c1');
    expect(running).toMatchObject({ status: 'Running', lastUsedAtMs: clock.nowMs() });
    expect(made.status).toBe('Stopped');
    if (!running) throw new Error('it is gone');
    instances.setStatus(running, 'Running');
    instances.remove(running);
    expect(instances.list()).toEqual([]);
    const source = '/1.0/instances/c1?project=web';
    expect(heard.mock.calls).toMatchObject(
      ['instance-created', 'instance-started', 'instance-deleted'].map((action) => [
        { type: 'lifecycle', location: 'node-1', project: 'web', metadata: { action, source } },
      ]),
    );
  });
});

describe('ListCache', () => {
  it('rebuilds the JSON only after a change', () => {
    const context = createTestWorld(2, 1, 50);
    const { instances, world } = context;
    const cache = new ListCache(context);
    const json = (): Buffer =>
      cache.json('all', {
        recursion: 1,
        instances: instances.list(),
        locationOf: ({ memberId }) => ({
          location: world.get(memberId)?.name ?? '',
          isAbsent: memberId === absentId,
        }),
      });
    let absentId = 0;
    const before = json();
    expect(JSON.parse(before.toString())).toHaveLength(50);
    expect(json()).toBe(before);
    const [first] = instances.list();
    if (!first) throw new Error('there is none');
    instances.setStatus(first, first.status === 'Running' ? 'Stopped' : 'Running');
    const after = json();
    expect(after.equals(before)).toBe(false);
    expect(json()).toBe(after);
    absentId = 2;
    expect(json().equals(after)).toBe(false);
    absentId = 0;
    expect(json().equals(after)).toBe(true);
  });
});
