import { describe, expect, it } from 'vitest';
import { downtimeOf } from '#core/domain/instances/downtime.ts';
import { problemId } from '#core/domain/instances/instance-problems.ts';
import { openProblems, reasonsOf } from '#core/domain/problems/reasons.ts';
import { latestProblems } from '#core/domain/problems/record.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { DAY, MINUTE, NOW_MS, SECOND, failed, instance, warning } from '#core/domain/testing/snapshots.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Warning } from '#core/wire/warning.ts';
import { createScenario } from './testing/problem-scenario.ts';

type Scenario = ReturnType<typeof createScenario>;

const USER = { username: 'ana', protocol: 'tls', address: '192.0.2.7:50112' };

const begin = (db: Partial<MonitoredInstance> = {}, web: Partial<MonitoredInstance> = {}): Scenario =>
  createScenario(
    [instance('db', 'node-2', { autostart: true, createdAtMs: 7, ...db }), instance('web', 'node-2', web)],
    NOW_MS,
    true,
  );

const recordOf = (s: Scenario, key: string) => s.recorded().problems?.find((each) => each.key === key);

function sentences(s: Scenario): string[] {
  const situation = situationOf(s.recorded(), s.nowMs);
  return reasonsOf(openProblems(situation), situation).map(({ text }) => text);
}

function wait(s: Scenario, ms: number): void {
  s.advance(200);
  s.nowMs += ms - 400;
  s.advance(200);
}

function start(s: Scenario, name: string, location = 'node-2'): void {
  s.set(name, 'Running', { lastUsedAtMs: s.nowMs, location });
  s.event('started', name);
  s.advance(100);
}

function stop(s: Scenario, fields: Partial<MonitoredInstance> = {}): void {
  s.set('db', 'Stopped', fields);
  s.event('shutdown', 'db');
  wait(s, 2 * SECOND);
}

function powerOff(s: Scenario, forMs = 40 * SECOND): void {
  s.memberDown('node-2');
  for (const name of ['db', 'web']) s.set(name, 'Stopped', { stoppedWithMember: true });
  wait(s, forMs);
}

function boot(s: Scenario): void {
  s.memberUp('node-2');
  s.list();
}

function work(s: Scenario, kind: Maintenance['kind'], state: Maintenance['state'], status: string): void {
  const times = { startedAtMs: s.nowMs, endedAtMs: state === 'running' ? null : s.nowMs };
  s.setStatus('node-2', status);
  s.setMember('node-2', {
    maintenance: { id: kind, operation: kind, kind, state, by: null, progress: null, error: null, ...times },
  });
  wait(s, 2 * SECOND);
}

it.each([
  ['Running', 0],
  ['Error', 1],
])('waits for another reading of an instance that an exiting daemon listed as Error: %s', (status, count) => {
  const s = begin();
  s.set('db', 'Error');
  s.list();
  s.memberUp('node-2');
  s.advance(3 * SECOND);
  expect(recordOf(s, 'workload/node-2')).toBeUndefined();
  s.set('db', status);
  s.advance(MINUTE);
  expect(s.problems).toHaveLength(count);
});

describe('an orderly shutdown', () => {
  function shutDown(s: Scenario, names: readonly string[], requestor?: typeof USER): number {
    const atMs = s.nowMs;
    for (const name of names) {
      s.set(name, 'Stopped', requestor ? {} : { stoppedWithMember: true });
      s.event('shutdown', name, requestor);
      wait(s, 20 * SECOND);
    }
    s.memberDown('node-2');
    wait(s, 10 * SECOND);
    return atMs;
  }

  it('begins with the first stop, and leaves no instance in an unknown state', () => {
    const s = begin();
    const atMs = shutDown(s, ['db', 'web']);
    expect(recordOf(s, 'member-down/node-2')).toMatchObject({
      since: { atMs },
      params: { isShutdown: true },
    });
    expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({ pending: ['db', 'web'], unknownCount: 0 });
    expect(s.instances.annotated()).toMatchObject([{ downWithHost: true }, { downWithHost: true }]);
  });

  it('is not assumed if a user stopped the instances', () => {
    const s = begin();
    shutDown(s, ['db', 'web'], USER);
    expect(recordOf(s, 'member-down/node-2')?.params).toEqual({ status: 'Online' });
  });

  it('is not assumed if two instances crash at once', () => {
    const s = begin();
    s.set('web', 'Stopped');
    s.event('shutdown', 'web');
    stop(s);
    expect([recordOf(s, 'member-down/node-2'), s.problems.length]).toEqual([undefined, 2]);
  });

  /** `db` has stopped, and `web` is slow. */
  function beginShutdown(): Scenario {
    const s = begin();
    stop(s, { stoppedWithMember: true });
    s.advance(SECOND);
    return s;
  }

  it('is reported within 3 s of the first marked stop, also once the member is listed as Offline', () => {
    const s = beginShutdown();
    expect(recordOf(s, 'member-down/node-2')?.code).toBe('shutting-down');
    s.setStatus('node-2', 'Offline');
    s.advance(10 * SECOND);
    expect(recordOf(s, 'member-down/node-2')?.code).toBe('shutting-down');
    expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({ pending: ['db'], stopping: ['web'] });
  });

  it('leaves an instance without a stop event down until it is read again, and does not recur at the boot', () => {
    const s = beginShutdown();
    powerOff(s);
    s.memberUp('node-2');
    s.advance(SECOND);
    expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({ pending: ['db', 'web'], unknownCount: 0 });
    s.list();
    s.advance(5 * SECOND);
    expect(s.recorded().members[1]?.disruption?.phase).toBe('starting');
  });

  it('gives way to its consequences if it does not end', () => {
    const s = beginShutdown();
    s.setStatus('node-2', 'Offline');
    wait(s, 6 * MINUTE);
    expect(recordOf(s, 'member-down/node-2')?.code).toBe('offline-yet-answering');
  });

  it('is withdrawn if the member stays Online, and the instance is reported instead', () => {
    const s = beginShutdown();
    wait(s, 5 * MINUTE);
    s.advance(3 * SECOND);
    expect(recordOf(s, 'member-down/node-2')?.params).toEqual({ isWithdrawn: true });
    expect([...s.reported]).toEqual(['db stopped']);
  });

  it.each([
    [
      'is not assumed from a mark that a crash kept for lack of a database',
      20 * SECOND,
      undefined,
      ['db stopped'],
    ],
    ['is reported if the database failed only for its handover', 2 * SECOND, 'shutting-down', []],
  ])('%s', (_title, failingMs, code, reported) => {
    const s = begin();
    s.listState = { ...failed('timeout', 0), observedAtMs: s.nowMs, failingSinceMs: s.nowMs };
    s.advance(failingMs);
    stop(s, { stoppedWithMember: true });
    s.listState = undefined;
    s.advance(10 * SECOND);
    expect([recordOf(s, 'member-down/node-2')?.code, [...s.reported]]).toEqual([code, reported]);
  });

  it('ends if the same daemon accepts heartbeats again', () => {
    const s = beginShutdown();
    s.setStatus('node-2', 'Offline');
    s.advance(20 * SECOND);
    s.setStatus('node-2', 'Online');
    s.list();
    wait(s, MINUTE);
    expect(recordOf(s, 'member-down/node-2')?.end).toBeDefined();
    expect(s.problems).toMatchObject([{ name: 'db' }]);
  });

  it('is not assumed if the only instance had crashed before', () => {
    const s = createScenario([instance('db', 'node-2', { autostart: true })], NOW_MS, true);
    stop(s);
    shutDown(s, []);
    expect(recordOf(s, 'member-down/node-2')?.params).toEqual({ status: 'Online' });
  });
});

describe('the workload of a member', () => {
  it('is back within seconds if its instances start without an event', () => {
    const s = begin();
    powerOff(s);
    boot(s);
    for (const name of ['db', 'web']) s.set(name, 'Running', { lastUsedAtMs: s.nowMs });
    s.advance(6 * SECOND);
    expect(recordOf(s, 'workload/node-2')?.end).toMatchObject({ outcome: 'recovered' });
  });

  it('is down until the last instance runs, also across a restart of Rollcall', () => {
    const s = begin();
    const downAtMs = s.nowMs;
    powerOff(s);
    boot(s);
    start(s, 'db');
    s.restart(SECOND);
    expect(sentences(s)).toContain('node-2 is back. Still down: web.');
    const upAtMs = s.nowMs;
    start(s, 'web');
    expect(recordOf(s, 'workload/node-2')).toMatchObject({
      causedBy: 'member-down/node-2',
      since: { atMs: downAtMs },
      params: { pending: [], restarted: ['db', 'web'] },
      end: { outcome: 'recovered', atMs: upAtMs },
    });
  });

  it('is still awaited after a restart without its records during the outage', () => {
    const s = begin();
    powerOff(s);
    s.instances.setRecords([]);
    s.restart(SECOND);
    expect(s.instances.records()).toMatchObject([
      { name: 'db', by: { kind: 'outage', member: 'node-2' } },
      { name: 'web', by: { kind: 'outage', member: 'node-2' } },
    ]);
  });

  it('includes an instance whose rename is first seen during the outage', () => {
    const s = begin();
    powerOff(s);
    s.server.delete('db');
    s.set('db-new', 'Stopped', { createdAtMs: 7, stoppedWithMember: true });
    s.list();
    wait(s, 10 * SECOND);
    boot(s);
    start(s, 'web');
    expect(sentences(s)).toContain('node-2 is back. Still down: db-new.');
  });

  it('is down after a reboot that Rollcall missed', () => {
    const s = begin();
    s.set('db', 'Stopped', { stoppedWithMember: true });
    s.memberUp('node-2');
    s.restart(MINUTE);
    expect(sentences(s)).toContain('node-2 is back. Still down: db.');
  });

  it('keeps running if only the daemon was down', () => {
    const s = begin();
    s.memberDown('node-2');
    wait(s, MINUTE);
    boot(s);
    expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({
      keptRunningCount: 2,
      hostRebooted: false,
    });
  });

  it.each<[Partial<MonitoredInstance>, string]>([
    [{}, 'instance/web'],
    [{ watch: false }, 'notice/instance/web'],
    [{ placement: { rootPool: 'tank', noAutostart: true } }, 'notice/instance/web'],
  ])("reports an instance with %j that stays down as %s, from the outage's start", (fields, key) => {
    const s = begin({}, fields);
    const atMs = s.nowMs;
    // A member that stays Online for long still has heartbeats, and has failed later.
    powerOff(s, 20 * SECOND);
    boot(s);
    start(s, 'db');
    wait(s, 31 * SECOND);
    expect(recordOf(s, key)).toMatchObject({ since: { atMs }, causedBy: 'member-down/node-2' });
    expect(recordOf(s, 'workload/node-2')?.end).toBeDefined();
  });

  it('is given the boot delay of the instances that have started', () => {
    const s = begin({ autostartDelayS: 120 });
    powerOff(s);
    boot(s);
    start(s, 'db');
    wait(s, 140 * SECOND);
    expect([...s.reported]).toEqual([]);
    wait(s, 11 * SECOND);
    expect([...s.reported]).toEqual(['web not-restarted']);
  });

  it.each([
    ['lxd', {}, 'db'],
    ['lxd', { noAutostart: true }, undefined],
    ['incus', {}, undefined],
    ['incus', { hasBootOrder: true }, 'db'],
  ] as const)(
    'on %s, calls an instance with %j queued behind %s for its delay',
    (product, fields, expected) => {
      const s = begin({ autostartDelayS: 120 }, { placement: { rootPool: 'local', ...fields } });
      s.product = product;
      powerOff(s);
      boot(s);
      start(s, 'db');
      wait(s, 110 * SECOND);
      expect(recordOf(s, 'workload/node-2')?.params.queuedBehind).toBe(expected);
      wait(s, 20 * SECOND);
      expect(recordOf(s, 'workload/node-2')?.params.queuedBehind).toBeUndefined();
    },
  );

  describe('with a warning about a failed start', () => {
    function failToStart(fields: Partial<Warning>, ageMs = 0, s = begin()): Scenario {
      powerOff(s);
      boot(s);
      start(s, 'db');
      const about = {
        location: 'node-2',
        project: 'default',
        entity_url: '/1.0/instances/web?project=default',
      };
      const failure = { type: 'Failed autostarting instance', last_message: 'Missing\nsource path' };
      s.warnings = [{ ...warning('1'), ...about, ...failure, lastSeenAtMs: s.nowMs - ageMs, ...fields }];
      wait(s, 31 * SECOND);
      return s;
    }

    it.each(['Failed autostarting instance', 'Failed to autostart instance'])(
      'quotes "%s", also after the warning is deleted',
      (type) => {
        const s = failToStart({ type });
        s.warnings = [];
        wait(s, 5 * SECOND);
        expect(recordOf(s, 'instance/web')?.params.startError).toBe('Missing source path');
      },
    );

    it.each([
      ['from before the outage', {}, MINUTE],
      ['of another project', { project: 'shop' }, 0],
      ['of another member', { location: 'node-3' }, 0],
      ['of another instance', { entity_url: '/1.0/instances/web-2' }, 0],
      ['of another type', { type: 'Instance type not operational' }, 0],
    ])('does not quote one %s', (_, fields, ageMs) => {
      const s = failToStart(fields, ageMs);
      expect(s.problems).toMatchObject([{ name: 'web', kind: 'not-restarted' }]);
      expect(s.problems[0]?.failedStart).toBeUndefined();
    });

    it('does not call the instance queued during the delay of another', () => {
      const s = failToStart({}, 0, Object.assign(begin({ autostartDelayS: 120 }), { product: 'lxd' }));
      expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({ pending: ['web'] });
      expect(recordOf(s, 'workload/node-2')?.params.queuedBehind).toBeUndefined();
    });

    it('shortens a long error, and keeps its cause', () => {
      const error = failToStart({ last_message: `${'step: '.repeat(900)}no space` }).problems[0]?.failedStart
        ?.error;
      expect(error).toMatch(/^.{200,292}no space$/);
    });

    it('reports nothing for an instance that runs', () => {
      const s = failToStart({});
      start(s, 'web');
      wait(s, 5 * SECOND);
      expect(s.warnings).toHaveLength(1);
      expect(sentences(s)).toEqual([]);
    });
  });

  it('is still reported as down if healing leaves an instance stopped', () => {
    const s = begin();
    powerOff(s);
    for (const status of ['Offline', 'Evacuated']) {
      s.setStatus('node-2', status);
      s.advance(100);
    }
    start(s, 'db', 'node-1');
    expect(sentences(s)).toContain('Incus restarted db on node-1 after 40 s. 1 instance is still down.');
    boot(s);
    wait(s, 31 * SECOND);
    expect(s.problems).toMatchObject([{ name: 'web', watched: true, cause: { kind: 'healing' } }]);
  });
});

describe('an instance that an evacuation stopped', () => {
  const evacuating = (): Scenario => {
    const s = begin();
    work(s, 'evacuate', 'running', 'Evacuated');
    stop(s, { stoppedWithMember: true });
    return s;
  };

  it.each(['Online', 'Evacuated'])(
    'has a problem if the evacuation fails and leaves the member %s',
    (status) => {
      const s = evacuating();
      work(s, 'evacuate', 'failed', status);
      expect(sentences(s)).toContain('db is still stopped after the failed evacuation of node-2.');
    },
  );

  it('has a problem if the evacuation hangs', () => {
    const s = evacuating();
    wait(s, 62 * MINUTE);
    expect([...s.reported]).toEqual(['db stopped']);
  });

  it.each([
    ['failed', 'Evacuated'],
    ['done', 'Online'],
  ] as const)('is not a problem until the restore is %s', (state, status) => {
    const s = evacuating();
    work(s, 'evacuate', 'done', 'Evacuated');
    s.restart(DAY);
    wait(s, 10 * MINUTE);
    work(s, 'restore', 'running', 'Online');
    expect([...s.reported]).toEqual([]);
    const atMs = s.nowMs;
    work(s, 'restore', state, status);
    wait(s, 30 * SECOND);
    expect(s.problems).toMatchObject([{ since: { atMs }, cause: { kind: 'restore', member: 'node-2' } }]);
  });
});

describe('a container on LXD', () => {
  function exit(): Scenario {
    const s = begin();
    s.product = 'lxd';
    s.set('db', 'Stopped');
    s.event('shutdown', 'db');
    return s;
  }

  function finishReboot(s: Scenario): void {
    start(s, 'db');
    s.event('restarted', 'db');
    s.advance(SECOND);
  }

  it('is not reported if it reboots from inside in 1 s', () => {
    const s = exit();
    s.advance(SECOND);
    finishReboot(s);
    expect([...s.reported]).toEqual([]);
  });

  it.each([
    [4, 0],
    [40, 1],
  ])('that reboots in %i s leaves %i problems in history', (seconds, count) => {
    const s = exit();
    s.advance(seconds * SECOND);
    finishReboot(s);
    expect(latestProblems(s.recorded())).toHaveLength(count);
  });

  it('keeps its crash in history if a reboot follows', () => {
    const s = exit();
    s.advance(4 * SECOND);
    start(s, 'db');
    s.event('shutdown', 'db');
    s.advance(500);
    finishReboot(s);
    expect(latestProblems(s.recorded())).toHaveLength(1);
  });
});

describe('a recovery', () => {
  const crash = (s: Scenario): void => {
    stop(s);
    wait(s, 20 * SECOND);
  };
  const outage = (s: Scenario): void => {
    powerOff(s);
    boot(s);
    start(s, 'web');
  };

  it.each([
    ['instance/db', crash],
    ['workload/node-2', outage],
  ])('of %s is in doubt only while a new stop is being judged', (key, fail) => {
    const s = begin({ type: 'virtual-machine' });
    s.product = 'lxd';
    fail(s);
    start(s, 'db');
    wait(s, 5 * SECOND);
    stop(s);
    expect(recordOf(s, key)).toMatchObject({ end: { outcome: 'recovered' }, params: { isInDoubt: true } });
    start(s, 'db');
    expect(recordOf(s, key)?.params).not.toHaveProperty('isInDoubt');
  });
});

it('gives a virtual machine time to reboot from inside', () => {
  const s = begin({ type: 'virtual-machine' });
  s.product = 'lxd';
  stop(s);
  wait(s, 10 * SECOND);
  expect([...s.reported]).toEqual([]);
  wait(s, 4 * SECOND);
  expect([...s.reported]).toEqual(['db stopped']);
});

it.each<[string, (s: Scenario) => unknown]>([
  ['recovered', (s) => start(s, 'db')],
  ['removed', (s) => s.server.delete('db')],
  ['removed', (s) => s.set('db', 'Running', { createdAtMs: 8 })],
  ['stopped', (s) => s.event('stopped', 'db', USER)],
  ['dismissed', (s) => (s.dismissed = new Map(s.problems.map((each) => [problemId(each), 'admin'])))],
  ['unmonitored', (s) => s.set('db', 'Stopped', { watch: false })],
])('ends a problem as %s', (outcome, act) => {
  const s = begin();
  stop(s);
  act(s);
  s.list();
  wait(s, 2 * SECOND);
  expect(recordOf(s, 'instance/db')?.end?.outcome).toBe(outcome);
});

it('keeps a problem when the instance is renamed and moved', () => {
  const s = begin();
  stop(s);
  const [problem] = s.problems;
  s.server.delete('db');
  s.set('pg', 'Stopped', { createdAtMs: 7, autostart: true, location: 'node-3' });
  s.list();
  expect(s.problems).toEqual([{ ...problem, name: 'pg', member: 'node-3' }]);
});

it('reports an instance that exits just before an evacuation starts', () => {
  const s = begin();
  s.set('db', 'Stopped');
  s.event('shutdown', 'db');
  s.advance(300);
  work(s, 'evacuate', 'running', 'Evacuated');
  expect(s.problems).toMatchObject([{ name: 'db', kind: 'stopped' }]);
});

describe('an evacuation that fails after it deleted the original instance', () => {
  const COPY = 'lxd-move-of-0b6f3c1e-52a4-4d0b-9c57-3e1f7a8d2b90';

  function failMove(copyAgeMs: number): Scenario {
    const s = begin();
    s.watch = { include: ['default/db'], exclude: [] };
    work(s, 'evacuate', 'running', 'Evacuated');
    stop(s, { stoppedWithMember: true });
    s.set(COPY, 'Stopped', { location: 'node-3', createdAtMs: s.nowMs - copyAgeMs });
    s.server.delete('db');
    s.list();
    work(s, 'evacuate', 'failed', 'Online');
    wait(s, 5 * SECOND);
    return s;
  }

  it('reports the instance as stopped until its copy is renamed and started', () => {
    const s = failMove(0);
    s.restart(SECOND);
    wait(s, MINUTE);
    expect(s.problems).toMatchObject([
      { name: 'db', member: 'node-3', kind: 'stopped', watched: true, cause: { failed: true } },
    ]);
    s.server.delete(COPY);
    s.set('db', 'Stopped', { location: 'node-3' });
    s.list();
    expect(s.problems).toHaveLength(1);
    start(s, 'db', 'node-3');
    expect(s.problems).toEqual([]);
  });

  it('ignores a copy that an earlier move left behind', () => {
    expect(failMove(DAY).problems).toEqual([]);
  });
});

describe('an outage across a data gap', () => {
  /** Returns the ends that the problem and the lane give, and the time of the last reading before the gap. */
  function endsAfter(inGap: (s: Scenario) => void, end: 'start' | 'dismiss' = 'start') {
    const s = begin();
    stop(s);
    wait(s, MINUTE);
    const gapAtMs = s.nowMs;
    inGap(s);
    wait(s, MINUTE);
    const [problem] = s.problems;
    if (end === 'start') start(s, 'db');
    else if (problem) s.dismissed.set(problemId(problem), null);
    s.advance(SECOND);
    const [lane] = s.instances.records().map((each) => downtimeOf(each, problem));
    return { gapAtMs, bounds: [recordOf(s, 'instance/db')?.end?.afterMs, lane?.endedAfterMs] };
  }
  const run = (s: Scenario): void => s.set('db', 'Stopped', { lastUsedAtMs: s.nowMs + SECOND });

  it('is exact if the instance has not started', () => {
    expect(endsAfter((s) => s.restart(MINUTE)).bounds).toEqual([undefined, undefined]);
  });

  it.each(['start', 'dismiss'] as const)('is a range if the instance has started, until a %s', (end) => {
    const { gapAtMs, bounds } = endsAfter((s) => {
      run(s);
      s.restart(MINUTE);
    }, end);
    expect(bounds).toEqual([gapAtMs, gapAtMs]);
  });

  it('is exact if a start has failed while Rollcall was watching', () => {
    const { bounds } = endsAfter((s) => {
      run(s);
      s.list();
    });
    expect(bounds).toEqual([undefined, undefined]);
  });
});

it('continues a grace period after a restart of Rollcall', () => {
  const s = begin();
  powerOff(s);
  boot(s);
  wait(s, 25 * SECOND);
  s.restart(SECOND);
  s.advance(5 * SECOND);
  expect([...s.reported]).toEqual(['db not-restarted', 'web not-restarted']);
});

it('reports a watched instance that cannot be read for 2 minutes, until it is read', () => {
  const s = begin();
  s.instances.markUnread({ project: 'default', name: 'db' }, s.nowMs);
  wait(s, 110 * SECOND);
  expect(recordOf(s, 'cluster/instances-unreadable')).toBeUndefined();
  wait(s, 11 * SECOND);
  expect(recordOf(s, 'cluster/instances-unreadable')).toMatchObject({
    level: 'degraded',
    params: { unread: ['db'] },
  });
  s.list();
  expect(recordOf(s, 'cluster/instances-unreadable')?.end?.outcome).toBe('recovered');
});

it('ends the doubt about an unreadable instance as unmonitored when it is unwatched', () => {
  const s = begin();
  s.instances.markUnread({ project: 'default', name: 'db' }, s.nowMs);
  wait(s, 121 * SECOND);
  s.watch = { include: [], exclude: ['*/db'] };
  s.advance(100);
  expect(recordOf(s, 'cluster/instances-unreadable')?.end?.outcome).toBe('unmonitored');
});

it('ends a workload as unmonitored when its last stopped instance is unwatched', () => {
  const s = begin();
  powerOff(s);
  boot(s);
  start(s, 'web');
  s.watch = { include: [], exclude: ['*/db'] };
  s.advance(100);
  expect(recordOf(s, 'workload/node-2')?.end?.outcome).toBe('unmonitored');
});

it('counts a confirmed stop as present while the instance list is outdated', () => {
  const s = begin();
  // The snapshots of the scenario keep the time of the first list.
  wait(s, DAY);
  stop(s);
  expect(recordOf(s, 'instance/db')?.state).toBe('present');
});

it.each([
  ['Stopped', { stoppedWithMember: true }, { is: 'excused' }],
  ['Running', { lastUsedAtMs: NOW_MS + MINUTE }, { result: 'restarted', since: { atMs: NOW_MS + MINUTE } }],
] as const)(
  'follows an instance that is read as %s just before its rebooted member is listed as Offline',
  (status, fields, state) => {
    const s = begin();
    s.nowMs += 2 * MINUTE;
    s.set('db', status, fields);
    s.instances.replace([...s.server.values()], s.nowMs);
    s.memberUp('node-2');
    s.setStatus('node-2', 'Offline');
    s.advance(SECOND);
    s.setStatus('node-2', 'Online');
    s.list();
    expect(s.instances.records()[0]).toMatchObject({ name: 'db', by: { kind: 'outage' }, state });
  },
);

it('does not postpone a deadline if the clock is behind after a restart', () => {
  const s = begin({ type: 'virtual-machine' });
  stop(s);
  s.restart(-DAY);
  s.advance(16 * SECOND);
  expect([...s.reported]).toEqual(['db stopped']);
});

it('records which instances of a workload are watched, and counts those that it does not wait for', () => {
  const s = begin({}, { watch: false });
  powerOff(s);
  expect(recordOf(s, 'workload/node-2')?.params).toMatchObject({
    pending: ['db'],
    watched: ['db'],
    'unawaitedOmitted/default': 1,
  });
});

it('still counts the instances that it did not wait for when the workload is back', () => {
  const s = begin({}, { watch: false });
  powerOff(s);
  boot(s);
  start(s, 'web');
  start(s, 'db');
  expect(recordOf(s, 'workload/node-2')).toMatchObject({
    params: { restarted: ['db'], 'unawaitedOmitted/default': 1 },
    end: { outcome: 'recovered' },
  });
});

it('counts the instances in the outage of a member that has no workload', () => {
  const s = begin({ watch: false }, { watch: false });
  powerOff(s);
  boot(s);
  start(s, 'web');
  expect(recordOf(s, 'workload/node-2')).toBeUndefined();
  expect(recordOf(s, 'member-down/node-2')?.params).toMatchObject({ unawaitedCount: 2 });
});
