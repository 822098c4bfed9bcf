import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, instance, operation } from '#core/domain/testing/snapshots.ts';
import type { Operation } from '#core/wire/operation.ts';
import { createScenario } from './testing/problem-scenario.ts';

const USER = { username: 'ana', protocol: 'tls', address: '192.0.2.7:50112' };
const FAILED = { status: 'Failure', status_code: 400, err: 'Failed to start device "data"' };
const DONE = { status: 'Success', status_code: 200 };

function begin() {
  const s = createScenario([instance('db', 'node-2', { autostart: true, createdAtMs: 7 })]);
  return Object.assign(s, {
    db: () => s.instances.annotated()?.[0],
    operate(description: string, fields: Partial<Operation> = {}): void {
      const times = { createdAtMs: s.operations[0]?.createdAtMs ?? s.nowMs, updatedAtMs: s.nowMs };
      s.operations = [operation('1', { description, subjects: ['/1.0/instances/db'], ...times, ...fields })];
    },
    change(status: string, verb: string, requestor?: typeof USER): void {
      s.set('db', status);
      s.event(verb, 'db', requestor);
      s.advance(SECOND);
    },
    wait(ms: number): void {
      s.nowMs += ms;
      s.list();
      s.advance(10 * SECOND);
    },
  });
}

it('keeps the reason for a requested stop after its record has ended', () => {
  const s = begin();
  const atMs = s.nowMs;
  s.change('Stopped', 'shutdown', USER);
  s.wait(60 * MINUTE);
  expect([s.db()?.reason, s.instances.records()]).toEqual([{ kind: 'requested', by: 'ana', atMs }, []]);
});

it.each(['Restarting instance', 'Restoring snapshot', 'Migrating instance'])(
  'excuses a stop during "%s", and reports it with the error when that fails',
  (description) => {
    const s = begin();
    s.operate(description);
    s.change('Stopped', 'stopped', USER);
    s.wait(MINUTE);
    expect([s.problems, s.db()?.reason]).toMatchObject([[], { kind: 'operation', description }]);
    s.operate(description, FAILED);
    s.wait(SECOND);
    expect(s.problems).toMatchObject([{ kind: 'stopped', operation: { description, error: FAILED.err } }]);
    expect(s.db()?.reason).toBeNull();
  },
);

it('reports a failed move whose stop had an operation of its own', () => {
  const s = begin();
  const stop = () =>
    operation('2', { ...s.operations[0], id: '2', description: 'Stopping instance', ...DONE });
  s.operate('Migrating instance');
  s.operations.push(stop());
  s.change('Stopped', 'stopped', USER);
  s.operate('Migrating instance', FAILED);
  s.wait(SECOND);
  expect(s.problems).toMatchObject([{ operation: { description: 'Migrating instance', by: 'ana' } }]);
});

it('reports a stop that was first read before the server had updated the power state', () => {
  const s = begin();
  s.set('db', 'Stopped', { stoppedWithMember: true });
  s.event('shutdown', 'db');
  s.wait(SECOND);
  expect(s.problems).toEqual([]);
  s.set('db', 'Stopped');
  s.wait(SECOND);
  expect(s.problems).toMatchObject([{ kind: 'stopped' }]);
});

it('reports a crash during a copy, without blaming the copy', () => {
  const s = begin();
  s.operate('Migrating instance');
  s.change('Stopped', 'shutdown');
  s.operate('Migrating instance', DONE);
  s.wait(SECOND);
  expect(s.problems.map((each) => [each.kind, each.operation])).toEqual([['stopped', undefined]]);
});

it('keeps the reason of a stopped instance that was read in Error while it moved', () => {
  const s = createScenario([instance('db', 'node-2', { status: 'Stopped' })]);
  const move = { description: 'Migrating instance', subjects: ['/1.0/instances/db'] };
  const createdAtMs = s.nowMs;
  s.operations = [operation('1', { ...move, createdAtMs, updatedAtMs: s.nowMs })];
  s.set('db', 'Error');
  s.list();
  s.advance(SECOND);
  s.operations = [operation('1', { ...move, ...DONE, createdAtMs, updatedAtMs: s.nowMs })];
  s.set('db', 'Stopped');
  const reasons = Array.from({ length: 40 }, () => {
    s.list();
    s.advance(SECOND);
    return s.instances.annotated()?.[0]?.reason?.kind;
  });
  expect(new Set(reasons.slice(20))).toEqual(new Set(['never-seen-running']));
});

it('reports a stop that the server forced, if it would have seen the operation of a user', () => {
  const s = begin();
  s.change('Stopped', 'stopped');
  s.wait(SECOND);
  expect([...s.reported]).toEqual(['db stopped']);
});

describe('a frozen instance', () => {
  it('is a problem after 5 minutes if a snapshot left it so', () => {
    const s = begin();
    s.change('Frozen', 'paused', USER);
    s.wait(4 * MINUTE);
    expect(s.problems).toEqual([]);
    s.wait(MINUTE);
    expect([...s.reported]).toEqual(['db frozen']);
    s.change('Running', 'resumed', USER);
    expect(s.problems).toEqual([]);
  });

  it('is a problem if it hangs in Freezing without an event', () => {
    const s = begin();
    s.set('db', 'Freezing');
    s.wait(SECOND);
    s.wait(5 * MINUTE);
    expect([...s.reported]).toEqual(['db frozen']);
  });

  it('is not excused by a request after which a list has shown it running', () => {
    const s = begin();
    s.operate('Freezing instance', DONE);
    s.change('Running', 'paused', USER);
    s.operations = [];
    s.wait(MINUTE);
    s.set('db', 'Frozen');
    s.wait(SECOND);
    s.wait(5 * MINUTE);
    expect([...s.reported]).toEqual(['db frozen']);
  });

  it.each([
    ['Snapshotting instance', [], 'operation'],
    ['Creating scheduled instance snapshots', [], 'operation'],
    ['Copying instance', ['/1.0/instances/db-copy'], 'operation'],
    ['Copying instance', ['/1.0/instances/db-copy', '/1.0/instances/db'], 'operation'],
    ['Snapshotting instance', ['/1.0/instances/web'], undefined],
  ])('during "%s" of %j has the reason %s', (description, subjects, kind) => {
    const s = begin();
    s.operate(description, { subjects, location: 'node-2' });
    s.change('Frozen', 'paused', USER);
    s.wait(10 * MINUTE);
    expect([s.db()?.reason?.kind, s.problems.length]).toEqual([kind, kind ? 0 : 1]);
  });

  it('has a reason if a user froze it', () => {
    const s = begin();
    s.operate('Freezing instance', DONE);
    s.change('Frozen', 'paused', USER);
    s.operations = [];
    s.wait(10 * MINUTE);
    expect([s.problems, s.db()?.reason?.kind]).toEqual([[], 'requested']);
  });

  it('has that reason if it is first read after the operation has left the list', () => {
    const s = begin();
    s.operate('Freezing instance', DONE);
    s.change('Running', 'paused', USER);
    s.operations = [];
    s.advance(MINUTE);
    s.set('db', 'Frozen');
    s.wait(10 * MINUTE);
    expect([s.problems, s.db()?.reason]).toMatchObject([[], { kind: 'requested', by: 'ana' }]);
  });

  it('is not excused by the request for an earlier freeze, even if no event was received since', () => {
    const s = begin();
    s.operate('Freezing instance', DONE);
    s.change('Running', 'paused', USER);
    s.operations = [];
    for (const status of ['Frozen', 'Running', 'Frozen']) {
      s.set('db', status);
      s.wait(10 * MINUTE);
    }
    expect(s.problems).toEqual([]);
    s.wait(5 * MINUTE);
    expect([...s.reported]).toEqual(['db frozen']);
  });
});

it('reports one restart every 3 minutes as a loop', () => {
  const s = begin();
  const counts = [1, 2, 3, 4, 5, 6].map(() => {
    s.change('Running', 'restarted');
    s.wait(3 * MINUTE);
    return s.problems[0]?.restarts;
  });
  expect(counts).toEqual([undefined, undefined, undefined, undefined, 5, 6]);
});

it('moves the problem to the new name of an instance that is renamed without an event', () => {
  const s = begin();
  s.change('Stopped', 'shutdown');
  s.wait(SECOND);
  const [{ since } = {}] = s.problems;
  s.server.clear();
  s.server.set('pg', instance('pg', 'node-2', { autostart: true, createdAtMs: 7, status: 'Stopped' }));
  s.wait(SECOND);
  expect(s.problems).toMatchObject([{ name: 'pg', since }]);
  expect(s.db()?.formerly).toMatchObject({ project: 'default', name: 'db' });
});
