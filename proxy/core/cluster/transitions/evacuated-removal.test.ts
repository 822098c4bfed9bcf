import { describe, expect, it } from 'vitest';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import { MINUTE, SECOND, instance } from '#core/domain/testing/snapshots.ts';
import { createScenario } from './testing/problem-scenario.ts';

type Scenario = ReturnType<typeof createScenario>;

const BY_EVACUATION = { kind: 'evacuation', member: 'node-2' };

const recordOf = (world: Scenario): InstanceRecord | undefined => world.instances.records()[0];

function evacuate(): Scenario {
  const world = createScenario([instance('db', 'node-2')]);
  world.setStatus('node-2', 'Evacuated');
  world.set('db', 'Stopped', { stoppedWithMember: true });
  world.event('shutdown', 'db');
  world.advance(5 * SECOND);
  return world;
}

function startElsewhere(world: Scenario): void {
  world.set('db', 'Running', { location: 'node-3', evacuatedFrom: 'node-2', lastUsedAtMs: world.nowMs });
  world.event('started', 'db');
  world.advance(2 * SECOND);
}

function removeMember(world: Scenario): void {
  world.members = world.members.filter(({ server_name }) => server_name !== 'node-2');
  world.advance(SECOND);
}

describe('after an evacuated member is removed', () => {
  it('the downtime of a moved instance stays planned', () => {
    const world = evacuate();
    startElsewhere(world);
    removeMember(world);
    expect(recordOf(world)).toMatchObject({ by: BY_EVACUATION, state: { is: 'running' } });
  });

  it.each(['up', 'down'])(
    'the downtime of an instance that goes with it stays planned if it was %s',
    (host) => {
      const world = evacuate();
      if (host === 'down') world.memberDown('node-2');
      world.advance(MINUTE);
      world.server.delete('db');
      removeMember(world);
      world.list();
      world.advance(10 * SECOND);
      expect(recordOf(world)).toMatchObject({ by: BY_EVACUATION, state: { reason: { kind: 'removed' } } });
      expect([...world.reported]).toEqual([]);
    },
  );

  it('a crash of a moved instance is reported', () => {
    const world = evacuate();
    startElsewhere(world);
    removeMember(world);
    world.set('db', 'Stopped');
    world.event('shutdown', 'db');
    world.advance(5 * SECOND);
    expect([...world.reported]).toEqual(['db stopped']);
    expect(recordOf(world)?.by).toBeUndefined();
  });
});
