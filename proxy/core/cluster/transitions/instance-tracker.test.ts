import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_UNWATCHED_PROBLEMS, problemId } from '#core/domain/instances/instance-problems.ts';
import { DAY, MINUTE, SECOND, answering, instance, operation } from '#core/domain/testing/snapshots.ts';
import type { Instance } from '#core/wire/instance.ts';
import { type Requestor, createScenario } from './testing/problem-scenario.ts';

const USER = { username: 'ana', protocol: 'tls', address: '192.0.2.7:50112' };
const MEMBER = { username: 'f'.repeat(64), protocol: 'cluster', address: '192.0.2.1:40100' };
const EMPTY = { username: '', protocol: '', address: '' };
const WITH_MEMBER = { stoppedWithMember: true } as const;

type Scenario = ReturnType<typeof createScenario>;

const begin = (fields: Partial<Instance> = {}): Scenario =>
  createScenario([
    instance('db', 'node-2', { autostart: true, pools: ['tank'], ...fields }),
    instance('web', 'node-1'),
  ]);

function exit(s: Scenario, requestor?: Requestor): void {
  s.set('db', 'Stopped');
  s.event('shutdown', 'db', requestor);
}

function start(s: Scenario, requestor?: Requestor): void {
  s.set('db', 'Running');
  s.event('started', 'db', requestor);
}

/** Shuts down the host of `db` and starts its daemon again, which has not started `db` yet. */
function rebootHost(s: Scenario, requestor?: Requestor, verb = 'shutdown'): void {
  s.set('db', 'Stopped');
  s.event(verb, 'db', requestor);
  s.advance(300);
  s.set('db', 'Stopped', WITH_MEMBER);
  s.advance(20 * SECOND);
  s.memberDown('node-2');
  s.list();
  s.advance(20 * SECOND);
  s.memberUp('node-2');
  s.list();
}

/** Lets every delay expire. */
function settle(s: Scenario): void {
  s.advance(10 * SECOND);
  s.list();
  s.nowMs += 10 * MINUTE;
  s.advance(40 * SECOND);
}

describe.each([
  ['LXD 5.0, LXD 5.21 and Incus, which omit the requestor', undefined],
  ['LXD 5.21 and 6, which send an empty requestor', EMPTY],
])('on %s', (_, none) => {
  it('reports a stop from inside within 2 s, until the instance runs again', () => {
    const s = begin();
    const atMs = s.nowMs;
    exit(s, none);
    s.advance(2 * SECOND);
    expect(s.problems).toEqual([
      {
        project: 'default',
        name: 'db',
        member: 'node-2',
        kind: 'stopped',
        watched: true,
        since: { atMs, witnessed: true },
      },
    ]);
    start(s, USER);
    s.advance(100);
    expect(s.problems).toEqual([]);
  });

  it('reports the exit of a container on LXD within 2 s', () => {
    const s = begin();
    s.product = 'lxd';
    exit(s, none);
    s.advance(SECOND);
    expect(s.problems).toEqual([]);
    s.advance(SECOND);
    expect(s.problems).toMatchObject([{ name: 'db', kind: 'stopped' }]);
  });

  it('ignores an evacuation that ends before the member list shows it', () => {
    const s = begin();
    s.operations = [operation('1', { description: 'Evacuating cluster member', location: 'node-2' })];
    exit(s, none);
    s.set('db', 'Stopped', WITH_MEMBER);
    s.operations = [];
    s.advance(5 * SECOND);
    s.setStatus('node-2', 'Evacuated');
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('ignores a stop whose event follows the end of the evacuation', () => {
    const s = begin();
    s.set('db', 'Stopped', WITH_MEMBER);
    s.event('shutdown', 'db', none);
    s.advance(3 * SECOND);
    s.setStatus('node-2', 'Evacuated');
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('ignores a move', () => {
    const s = begin();
    exit(s, none);
    s.advance(400);
    s.event('migrated', 'db', EMPTY);
    s.set('db', 'Stopped', { location: 'node-1' });
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it.each(['shutdown', 'stopped'])('ignores a clean restart of the host with instance-%s', (verb) => {
    const s = begin();
    rebootHost(s, none, verb);
    s.advance(10 * SECOND);
    s.set('db', 'Running');
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it.each(['shutdown', 'stopped'])(
    'reports an instance that stays down after a restart with instance-%s',
    (verb) => {
      const s = begin();
      rebootHost(s, none, verb);
      s.advance(31 * SECOND);
      expect([...s.reported]).toEqual(['db not-restarted']);
    },
  );

  it('reports the third reboot from inside as a loop, which ends after five quiet minutes', () => {
    const s = begin();
    const counts = [1, 2, 3, 4].map(() => {
      exit(s, none);
      s.advance(500);
      start(s, none);
      s.event('restarted', 'db', none);
      s.advance(10 * SECOND);
      return s.problems[0]?.restarts;
    });
    expect(counts).toEqual([undefined, undefined, 3, 4]);
    settle(s);
    expect([s.problems, [...s.reported]]).toEqual([[], ['db restart-loop']]);
  });
});

describe('a stop', () => {
  it.each([
    ['shutdown', USER],
    ['stopped', USER],
    ['shutdown', MEMBER],
  ])('counts as requested with instance-%s from %o', (verb, requestor) => {
    const s = begin();
    s.set('db', 'Stopped');
    s.event(verb, 'db', requestor);
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('counts as requested if its event arrives after the list', () => {
    const s = begin();
    s.set('db', 'Stopped');
    s.list();
    s.advance(3 * SECOND);
    s.event('shutdown', 'db', USER);
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('counts as requested if the list shows it minutes after its event', () => {
    const s = begin();
    s.set('db', 'Stopped');
    s.event('stopped', 'db', USER, false);
    s.nowMs += 8 * MINUTE;
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it.each(['Stopping instance', 'Restarting instance', 'Migrating instance', 'Restoring snapshot'])(
    'counts as requested during the operation "%s"',
    (description) => {
      const s = begin();
      s.operations = [operation('1', { description, subjects: ['/1.0/instances/db'] })];
      exit(s);
      settle(s);
      expect([...s.reported]).toEqual([]);
    },
  );

  it.each([
    'context deadline exceeded',
    'Failed shutting down instance, status is "Running": shutting down the container failed',
  ])('counts as requested after a stop operation timed out with: %s', (err) => {
    const s = begin();
    const failure = { status_code: 400, err };
    const stop = { description: 'Stopping instance', subjects: ['/1.0/instances/db'] };
    s.operations = [operation('1', { ...stop, ...failure })];
    exit(s);
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('is a problem during a command, right after a requested start', () => {
    const s = begin();
    s.operations = [operation('1', { description: 'Executing command', subjects: ['/1.0/instances/db'] })];
    exit(s, USER);
    start(s, USER);
    exit(s);
    s.advance(2 * SECOND);
    expect([...s.reported]).toEqual(['db stopped']);
  });
});

describe('a stop without an event', () => {
  it('is reported with the interval in which it happened', () => {
    const s = begin();
    const lastRunningAtMs = s.nowMs;
    s.set('db', 'Stopped');
    s.restart(10 * MINUTE);
    s.advance(6 * SECOND);
    expect(s.problems).toMatchObject([{ kind: 'stopped', lastRunningAtMs, since: { witnessed: false } }]);
  });

  it.each<[string, (s: Scenario) => void]>([
    [
      'the member was evacuated',
      (s) => {
        s.set('db', 'Stopped', WITH_MEMBER);
        s.setStatus('node-2', 'Evacuated');
      },
    ],
    ['the instance was moved', (s) => s.set('db', 'Stopped', { location: 'node-3' })],
    ['the instance was created again', (s) => s.set('db', 'Stopped', { createdAtMs: 99 })],
  ])('is ignored if %s', (_, change) => {
    const s = begin();
    s.set('db', 'Stopped');
    change(s);
    s.restart(10 * MINUTE);
    settle(s);
    expect([...s.reported]).toEqual([]);
  });

  it('is still assessed if Rollcall restarts before it has decided', () => {
    const s = begin();
    rebootHost(s);
    s.restart(MINUTE);
    s.advance(31 * SECOND);
    expect([...s.reported]).toEqual(['db not-restarted']);
  });
});

describe('an unreachable member', () => {
  it('has Unknown instances that keep their last state and configuration across a restart', () => {
    const s = begin();
    const atMs = s.instances.readAtMs();
    const expected = [{ status: 'Unknown', lastKnown: { status: 'Running', atMs }, pools: ['tank'] }];
    s.memberDown('node-2');
    s.advance(100);
    expect(s.instances.on('node-2')).toMatchObject(expected);
    s.list();
    s.restart(MINUTE);
    settle(s);
    expect(s.instances.on('node-2')).toMatchObject(expected);
    expect(s.instances.counts('node-2')).toMatchObject({
      running: 0,
      error: 0,
      unknown: 1,
      lastKnown: { running: 1, atMs },
    });
    expect([...s.reported]).toEqual([]);
  });

  it('needs a new list when it is back', () => {
    const s = begin();
    s.memberDown('node-2');
    s.advance(SECOND);
    expect(s.instances.outdatedMembers()).toEqual([]);
    s.memberUp('node-2');
    s.advance(SECOND);
    expect([s.instances.outdatedMembers(), s.instances.on('node-2')[0]?.status]).toEqual([
      ['node-2'],
      'Unknown',
    ]);
    s.list();
    expect([s.instances.outdatedMembers(), s.instances.on('node-2')[0]?.status]).toEqual([[], 'Running']);
  });

  it('reports an instance that did not survive its power failure', () => {
    const s = begin();
    s.memberDown('node-2');
    s.list();
    s.set('db', 'Stopped', WITH_MEMBER);
    s.memberUp('node-2');
    s.list();
    s.advance(31 * SECOND);
    expect([...s.reported]).toEqual(['db not-restarted']);
  });
});

it('names the unavailable pool of an instance until the pool is back', () => {
  const s = begin();
  rebootHost(s);
  const since = { atMs: s.nowMs, witnessed: true };
  s.setMember('node-2', { unavailable: [{ kind: 'pool', name: 'tank', since, instances: null }] });
  settle(s);
  expect(s.problems).toMatchObject([{ kind: 'not-restarted', needs: { kind: 'pool', name: 'tank' } }]);
  s.setMember('node-2', { unavailable: [] });
  s.advance(100);
  expect(s.problems.map(({ needs }) => needs)).toEqual([undefined]);
});

it('ignores an ephemeral instance', () => {
  const s = begin({ ephemeral: true });
  exit(s);
  settle(s);
  expect([...s.reported]).toEqual([]);
});

it('reports Error on a healthy member only if it lasts', () => {
  const s = begin();
  for (const status of ['Error', 'Running', 'Error']) {
    s.set('db', status);
    s.list();
    s.advance(5 * SECOND);
  }
  expect([...s.reported]).toEqual([]);
  s.advance(6 * SECOND);
  expect(s.problems).toMatchObject([{ kind: 'error' }]);
});

it('reports the loop of boot.autorestart, and then the stop when Incus gives up', () => {
  const s = begin();
  for (let count = 0; count < 10; count += 1) s.event('restarted', 'db');
  s.advance(100);
  expect(s.problems).toMatchObject([{ kind: 'restart-loop', restarts: 10 }]);
  exit(s);
  s.advance(31 * SECOND);
  expect(s.problems).toMatchObject([{ kind: 'stopped' }]);
});

it.each([
  [MINUTE, true],
  [10 * MINUTE, undefined],
])('with an OOM kill %i ms before the stop, sets outOfMemory to %s', (ageMs, outOfMemory) => {
  const s = begin();
  s.oomKillAtMs = s.nowMs - ageMs;
  exit(s);
  s.advance(2 * SECOND);
  expect(s.problems.map((problem) => problem.outOfMemory)).toEqual([outOfMemory]);
});

describe('an open problem', () => {
  it.each(['Stopped', 'Error'])('with status %s survives a restart, and so does its dismissal', (status) => {
    const s = begin();
    s.set('db', status);
    settle(s);
    const { problems } = s;
    s.restart(MINUTE);
    expect([problems.length, s.problems]).toEqual([1, problems]);
    for (const problem of problems) s.dismissed.set(problemId(problem), 'admin');
    s.advance(100);
    s.restart(MINUTE);
    settle(s);
    expect(s.problems).toEqual([]);
  });

  it('ends when the instance is deleted', () => {
    const s = begin();
    exit(s);
    s.advance(2 * SECOND);
    s.server.delete('db');
    s.list();
    s.advance(2 * SECOND);
    expect([s.problems, [...s.reported]]).toEqual([[], ['db stopped']]);
  });

  it.each([
    ['reopens when the same instance returns', {}, ['stopped']],
    ['stays closed when a new instance takes the name', { createdAtMs: 5 }, []],
  ])('%s after a deletion', (_title, identity, kinds) => {
    const s = begin();
    exit(s);
    s.advance(2 * SECOND);
    const db = s.server.get('db');
    s.server.delete('db');
    s.list();
    s.advance(MINUTE);
    expect(s.problems).toEqual([]);
    s.set('db', 'Stopped', { ...db, ...identity });
    s.list();
    settle(s);
    expect(s.problems.map(({ kind }) => kind)).toEqual(kinds);
  });

  it.each([
    ['opens for a running instance', false, ['stopped']],
    ['does not open for an instance that a user stopped', true, []],
  ])('%s that seemed deleted and returns stopped', (_title, isRequested, kinds) => {
    const s = begin();
    const db = s.server.get('db');
    s.server.delete('db');
    if (isRequested) s.event('shutdown', 'db', USER);
    s.list();
    s.advance(MINUTE);
    s.set('db', 'Stopped', { ...db, status: 'Stopped' });
    s.list();
    settle(s);
    expect(s.problems.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('is not ended by a list that was requested before the stop', () => {
    const s = begin();
    const [stale, requestedAtMs] = [[...s.server.values()], s.nowMs];
    exit(s);
    s.advance(2 * SECOND);
    s.instances.replace(stale, requestedAtMs);
    s.advance(100);
    expect(s.problems).toHaveLength(1);
  });

  it('follows a change of the watch patterns', () => {
    const s = begin();
    exit(s);
    s.advance(2 * SECOND);
    s.watch = { include: [], exclude: ['*/d?'] };
    s.advance(100);
    expect(s.problems).toMatchObject([{ watched: false }]);
  });
});

it('keeps every watched problem of a burst, and a limited number of notices for a day', () => {
  const names = Array.from({ length: 300 }, (_, index) => `vm-${index}`);
  const s = createScenario(names.map((name, index) => instance(name, 'node-2', { watch: index < 150 })));
  for (const name of names) {
    s.set(name, 'Stopped');
    s.event('shutdown', name, undefined, false);
  }
  s.advance(2 * SECOND);
  expect(s.problems).toHaveLength(150 + MAX_UNWATCHED_PROBLEMS);
  s.nowMs += DAY;
  s.list();
  s.advance(10 * SECOND);
  expect(s.problems.map(({ watched }) => watched)).toEqual(Array.from({ length: 150 }, () => true));
});

it('has a problem after any sequence of steps exactly if the last stop was not requested', async () => {
  const step = fc.record({
    kind: fc.constantFrom('start', 'stop', 'exit', 'list', 'restart', 'daemon'),
    pauseMs: fc.constantFrom(100, 2500, 12_000),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 10 }), (steps) => {
      const s = begin();
      let last = 'start';
      for (const { kind, pauseMs } of steps) {
        if (kind === 'list') s.list();
        else if (kind === 'restart') s.restart(MINUTE);
        else if (kind === 'daemon') {
          s.memberDown('node-2', 'refused');
          s.list();
          s.memberUp('node-2');
          s.list();
        } else if ((kind === 'start') !== (last === 'start')) {
          if (kind === 'start') start(s, USER);
          else exit(s, kind === 'stop' ? USER : undefined);
          last = kind;
        }
        s.advance(pauseMs);
      }
      s.advance(35 * SECOND);
      expect(s.problems).toHaveLength(last === 'exit' ? 1 : 0);
    }),
    { seed: 43, numRuns: 60 },
  );
});

it("does not mistake a member's first probe after a stop for a restart of its host", () => {
  const s = begin();
  exit(s);
  s.advance(300);
  s.setMember('node-2', { probe: { ...answering(), since: { atMs: s.nowMs, witnessed: false } } });
  s.advance(2 * SECOND);
  expect(s.problems).toMatchObject([{ name: 'db', kind: 'stopped' }]);
});
