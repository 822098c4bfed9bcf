import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, instance, operation, warning } from '#core/domain/testing/snapshots.ts';
import { createScenario } from './testing/problem-scenario.ts';

const USER = { username: 'ana', protocol: 'tls', address: '192.0.2.7:50112' };
const NO_DISK = 'Missing source path "/srv/data" for disk "data"';
const EXIT = 'Failed running: lxd forkstart db /var/lib/lxd/containers: exit status 1';
const NO_INIT = 'No such file or directory - Failed to exec "/sbin/init"';

function begin(fields = {}) {
  const s = createScenario([instance('db', 'node-2', { autostart: true, createdAtMs: 7, ...fields })]);
  let count = 0;
  const wait = async (ms: number) => {
    s.advance(300);
    await Promise.resolve();
    s.advance(ms);
  };
  /** Runs `work` during the operation, which fails with `err` unless that is empty. */
  const operate = (description: string, err: string, work = () => {}, more = {}) => {
    count += 1;
    const times = { createdAtMs: s.nowMs, updatedAtMs: s.nowMs };
    const known = { description, subjects: ['/1.0/instances/db'], requestor: 'ana', ...times, ...more };
    const earlier = s.operations;
    s.operations = [...earlier, operation(`${count}`, known)];
    s.advance(200);
    work();
    s.advance(200);
    const end = err ? { status: 'Failure', status_code: 400, err } : { status: 'Success', status_code: 200 };
    s.operations = [...earlier, operation(`${count}`, { ...known, ...end })];
    s.advance(200);
  };
  const change = (status: string, verb: string, requestor?: typeof USER, more = {}) => {
    s.set('db', status, more);
    s.event(verb, 'db', requestor);
  };
  const create = () => change('Stopped', 'created', USER, { createdAtMs: s.nowMs, lastUsedAtMs: null });
  return Object.assign(s, {
    wait,
    operate,
    change,
    create,
    reason: () => s.instances.annotated()?.[0]?.reason,
    stop: () => operate('Stopping instance', '', () => change('Stopped', 'shutdown', USER)),
    start: () =>
      operate('Starting instance', '', () => change('Running', 'started', USER, { lastUsedAtMs: s.nowMs })),
    failStart: (err = NO_DISK, work?: () => void) => operate('Starting instance', err, work),
    remove() {
      s.server.delete('db');
      s.event('deleted', 'db', USER);
      s.advance(200);
    },
  });
}

type Scenario = ReturnType<typeof begin>;

describe('a start that fails', () => {
  it.each([
    ['a moment', SECOND],
    ['long', 2 * MINUTE],
  ])('is a problem from then on, although a user stopped the instance %s before', async (_, ms) => {
    const s = begin();
    s.stop();
    await s.wait(ms);
    s.failStart();
    const atMs = s.nowMs - 100;
    await s.wait(SECOND);
    expect([s.problems, s.reason()]).toEqual([[], null]);
    await s.wait(30 * SECOND);
    expect(s.problems).toEqual([
      {
        project: 'default',
        name: 'db',
        member: 'node-2',
        kind: 'stopped',
        watched: true,
        since: { atMs, witnessed: true },
        operation: { description: 'Starting instance', by: 'ana', error: NO_DISK },
      },
    ]);
    s.start();
    await s.wait(SECOND);
    expect(s.problems).toEqual([]);
  });

  it.each([
    ['stopped', USER],
    ['shutdown', undefined],
  ])('does not take its own event instance-%s for a stop', async (verb, requestor) => {
    const s = begin({ status: 'Stopped' });
    s.failStart(NO_DISK, () => s.change('Stopped', verb, requestor, { lastUsedAtMs: s.nowMs }));
    s.event(verb, 'db', requestor);
    await s.wait(10 * SECOND);
    expect([s.problems, s.reason()]).toEqual([[], null]);
    await s.wait(30 * SECOND);
    expect(s.problems).toMatchObject([{ operation: { error: NO_DISK } }]);
  });

  it('is the cause even if the instance was read as running meanwhile', async () => {
    const s = begin({ status: 'Stopped' });
    s.failStart(NO_DISK, () => {
      s.set('db', 'Running', { lastUsedAtMs: s.nowMs });
      s.list();
      s.change('Stopped', 'stopped', USER);
    });
    await s.wait(MINUTE);
    expect(s.problems).toMatchObject([{ operation: { error: NO_DISK } }]);
  });

  it.each([
    ['a start', (s: Scenario) => (s.create(), s.failStart())],
    ['a launch', (s: Scenario) => s.operate('Creating instance', NO_DISK, s.create)],
    [
      'a launch with a stop event',
      (s: Scenario) =>
        s.operate('Creating instance', NO_DISK, () => (s.create(), s.change('Stopped', 'shutdown'))),
    ],
  ])('is a problem after %s of a replacement', async (_, launch) => {
    const s = begin();
    s.stop();
    s.remove();
    launch(s);
    await s.wait(MINUTE);
    expect(s.problems).toMatchObject([{ operation: { error: NO_DISK } }]);
  });

  it('is a problem if the network of the instance is unavailable', async () => {
    const s = begin({ status: 'Stopped', networks: ['br0'] });
    s.setMember('node-2', {
      unavailable: [
        { kind: 'network', name: 'br0', since: { atMs: s.nowMs, witnessed: true }, instances: null },
      ],
    });
    s.failStart();
    await s.wait(MINUTE);
    expect(s.problems).toMatchObject([{ needs: { name: 'br0' } }]);
  });

  it('stays one problem with the latest error while a script keeps trying', async () => {
    const s = begin({ status: 'Stopped' });
    const firstAtMs = s.nowMs + 500;
    for (const attempt of [1, 2, 3, 4, 5]) {
      s.failStart(`attempt ${attempt}`);
      await s.wait(10 * SECOND);
    }
    expect(s.problems).toMatchObject([{ since: { atMs: firstAtMs }, operation: { error: 'attempt 5' } }]);
  });

  it.each([5 * SECOND, MINUTE])('survives a restart of Rollcall after %d ms', async (ms) => {
    const s = begin({ status: 'Stopped' });
    s.startError = NO_INIT;
    s.failStart(EXIT);
    await s.wait(ms);
    s.operations = [];
    s.restart(MINUTE);
    await s.wait(SECOND);
    expect(s.problems).toMatchObject([{ operation: { error: `${EXIT}. lxc.log: ${NO_INIT}` } }]);
    expect(s.logReads).toEqual(['db']);
  });

  it('quotes lxc.log on Incus 7, whose helper has another name', async () => {
    const error =
      'Failed to run: /usr/libexec/incus/incusd forklxc db /var/lib/incus/containers: exit status 1';
    const s = begin({ status: 'Stopped' });
    s.startError = NO_INIT;
    s.failStart(error);
    await s.wait(MINUTE);
    expect(s.problems).toMatchObject([{ operation: { error: `${error}. lxc.log: ${NO_INIT}` } }]);
  });

  it('stays dismissed while its operation is listed', async () => {
    const s = begin({ status: 'Stopped' });
    s.failStart();
    await s.wait(MINUTE);
    s.dismissed.set(`default/db@${s.problems[0]?.since.atMs}`, 'ana');
    await s.wait(2 * MINUTE);
    expect([s.problems, s.reason()]).toMatchObject([[], { kind: 'dismissed' }]);
  });

  it.each([
    ['ends with a later stop', 'Stopping instance', {}, 0],
    ['outlasts a rebuild', 'Rebuilding instance', {}, 1],
    ['outlasts the stop of a namesake in another project', 'Stopping instance', { project: 'shop' }, 1],
  ])('%s', async (_, description, fields, count) => {
    const s = begin({ status: 'Stopped' });
    s.failStart();
    await s.wait(MINUTE);
    s.operate(description, 'The instance is already stopped', undefined, fields);
    await s.wait(SECOND);
    expect(s.problems).toHaveLength(count);
  });

  it('adds its error to a crash, which remains the cause', async () => {
    const s = begin();
    s.change('Stopped', 'shutdown');
    await s.wait(MINUTE);
    const [crash] = s.problems;
    s.failStart(NO_DISK, () => {
      s.change('Frozen', 'paused', USER, { lastUsedAtMs: s.nowMs });
      s.advance(200);
      s.change('Stopped', 'stopped', USER);
    });
    await s.wait(SECOND);
    s.operations = [];
    await s.wait(SECOND);
    expect(s.problems).toEqual([{ ...crash, failedStart: { atMs: expect.any(Number), error: NO_DISK } }]);
  });
});

it.each([
  ['a prompt retry', {}, (s: Scenario) => (s.stop(), s.failStart(), s.advance(20 * SECOND), s.start())],
  ['a retry and a stop', {}, (s: Scenario) => (s.stop(), s.failStart(), s.start(), s.stop())],
  ['a deletion', {}, (s: Scenario) => (s.stop(), s.failStart(), s.advance(10 * SECOND), s.remove())],
  [
    'a replacement that nobody starts',
    {},
    (s: Scenario) => (s.stop(), s.failStart(), s.remove(), s.create()),
  ],
  [
    'the start of a running instance, and a stop',
    {},
    (s: Scenario) => (s.failStart('already running'), s.stop()),
  ],
  [
    'the start of an ephemeral instance',
    { status: 'Stopped', ephemeral: true },
    (s: Scenario) => s.failStart(),
  ],
  [
    'the start of a template that is protected from starting',
    { status: 'Stopped', placement: { rootPool: 'local', startProtected: true } },
    (s: Scenario) => s.failStart('Instance is protected from being started'),
  ],
  [
    'a bulk start that an evacuated member refuses',
    { status: 'Stopped' },
    (s: Scenario) => s.failStart('Cluster member is evacuated'),
  ],
  [
    'a creation under a name that is taken',
    { status: 'Stopped' },
    (s: Scenario) => s.operate('Creating instance', 'exists'),
  ],
  [
    'the start of a namesake in another project',
    { status: 'Stopped' },
    (s: Scenario) => s.operate('Starting instance', NO_DISK, undefined, { project: 'shop' }),
  ],
])('reports nothing after %s', async (_, fields, act) => {
  const s = begin(fields);
  act(s);
  await s.wait(MINUTE);
  // The failed operation is listed for longer than the others.
  s.operations = s.operations.filter(({ err }) => err !== '');
  await s.wait(MINUTE);
  expect([...s.reported]).toEqual([]);
});

it('reports a crash before the end of a start that succeeds', async () => {
  const s = begin({ status: 'Stopped' });
  s.operate('Starting instance', '', () =>
    s.change('Stopped', 'shutdown', undefined, { lastUsedAtMs: s.nowMs }),
  );
  await s.wait(10 * SECOND);
  expect(s.problems).toMatchObject([{ kind: 'stopped', since: { witnessed: true } }]);
});

describe("the container's log", () => {
  it('is not read for an error that did not come from LXC', async () => {
    const s = begin({ status: 'Stopped' });
    s.failStart();
    await s.wait(MINUTE);
    expect(s.logReads).toEqual([]);
  });

  it('leaves the error as it is if it cannot be read', async () => {
    const s = begin({ status: 'Stopped' });
    s.failStart(EXIT);
    await s.wait(MINUTE);
    expect([s.problems, s.logReads]).toMatchObject([[{ operation: { error: EXIT } }], ['db']]);
  });

  it('explains a failed restart', async () => {
    const s = begin();
    s.startError = NO_INIT;
    s.operate('Restarting instance', EXIT, () => s.change('Stopped', 'shutdown', USER));
    await s.wait(MINUTE);
    expect([s.problems[0]?.operation?.error, s.logReads]).toEqual([`${EXIT}. lxc.log: ${NO_INIT}`, ['db']]);
  });

  it.each([
    ['after', 10 * SECOND],
    ['before', 0],
  ])("explains the server's own attempt, of which it warns %s the problem begins", async (_, ms) => {
    const s = begin();
    s.startError = NO_INIT;
    s.change('Stopped', 'shutdown');
    await s.wait(ms);
    const about = { location: 'node-2', project: 'default', entity_url: '/1.0/instances/db' };
    const failure = { type: 'Failed to autostart instance', last_message: EXIT, lastSeenAtMs: s.nowMs };
    s.warnings = [warning('1', { ...about, ...failure })];
    await s.wait(10 * SECOND);
    expect([s.problems[0]?.failedStart?.error, s.logReads]).toEqual([`${EXIT}. lxc.log: ${NO_INIT}`, ['db']]);
  });
});
