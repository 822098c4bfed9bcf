import { expect, test } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { NOW_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { createBackupSensor } from './backup-sensor.ts';
import { readSensors } from './sensor.ts';

const MAIL = { ...instance('mail', 'node-1', { watch: true, createdAtMs: 1 }), uuid: 'a' };
const RENAMED = { ...MAIL, name: 'post', formerly: { project: 'default', name: 'mail', atMs: NOW_MS } };
const OPEN = ['mail on node-1: disk full'];

const backup = (id: number, status_code: number, changes: object = {}): Operation =>
  OperationSchema.parse({
    id: String(id),
    description: 'Backing up instance',
    status_code,
    err: status_code === 400 ? 'disk full' : '',
    updated_at: new Date(NOW_MS + id).toISOString(),
    metadata: { entity_url: '/1.0/instances/mail/backups/backup0' },
    ...changes,
  });

function setUp(product: 'lxd' | 'incus' = 'lxd') {
  const world = { operations: [] as Operation[], list: [MAIL] as MonitoredInstance[] | null };
  const dismissed = new Map<string, string | null>();
  const create = () =>
    createBackupSensor({
      operations: () => world.operations,
      instances: { annotated: () => world.list, lastKnown: () => world.list ?? [MAIL] },
      dismissed: () => dismissed,
    });
  let sensor = create();
  let snapshot = snapshotOf({ problems: [], cluster: { ...snapshotOf().cluster, product } });
  /** Returns the state of each problem after a reading. */
  const read = (operations: Operation[], list: MonitoredInstance[] | null = [MAIL]): string[] => {
    Object.assign(world, { operations, list });
    const readings = readSensors({ 'backup-failed': sensor }, snapshot);
    snapshot = trackProblems(snapshot, { ...snapshot, readings });
    return (snapshot.problems ?? [])
      .filter(({ code }) => code === 'backup-failed')
      .map(
        ({ end, subject, params }) => end?.outcome ?? `${subject.name} on ${subject.member}: ${params.error}`,
      );
  };
  return { read, dismissed, restart: () => void (sensor = create()) };
}

test('reports a failure until a later backup succeeds, although the failure stays listed for longer', () => {
  const { read } = setUp();
  const failure = backup(1, 400);
  expect([read([failure]), read([failure, backup(2, 103)])]).toEqual([OPEN, OPEN]);
  expect([read([failure, backup(2, 200)]), read([failure])]).toEqual([['recovered'], ['recovered']]);
});

test('goes by the time of the results, whatever their order of arrival', () => {
  const [early, late] = [setUp(), setUp()];
  const [success, failure] = [backup(2, 200), backup(2, 400)];
  early.read([success]);
  expect([early.read([success, backup(1, 400)]), early.read([])]).toEqual([[], []]);
  late.read([failure]);
  expect(late.read([failure, backup(1, 200)])).toEqual(OPEN);
});

test('keeps the notice across a restart of Rollcall', () => {
  const { read, restart } = setUp();
  read([backup(1, 400)]);
  restart();
  expect([read([], null), read([])]).toEqual([OPEN, OPEN]);
});

test('reports the next failure after a dismissal', () => {
  const { read, dismissed } = setUp();
  const failure = backup(1, 400);
  read([failure]);
  dismissed.set(failure.id, 'ana');
  expect([read([failure]), read([failure, backup(2, 400)])]).toEqual([['dismissed'], OPEN]);
});

test('follows a move, and a rename that takes the instance off the list for a moment', () => {
  const { read } = setUp();
  read([backup(1, 400)]);
  expect(read([], [{ ...MAIL, location: 'node-2', createdAtMs: 2 }])).toEqual(['mail on node-2: disk full']);
  read([], []);
  expect(read([], [RENAMED])).toEqual(['removed', 'post on node-1: disk full']);
});

test.each([
  ['deleted', [], 'removed'],
  ['replaced by another of its name', [{ ...MAIL, uuid: 'b', createdAtMs: 2 }], 'removed'],
  ['survived only by an imported copy', [{ ...MAIL, name: 'copy' }], 'removed'],
  ['no longer watched', [{ ...MAIL, watch: false }], 'unmonitored'],
])('ends the notice of an instance that is %s', (_title, list, outcome) => {
  const { read } = setUp();
  read([backup(1, 400)]);
  expect(read([], list)).toEqual([outcome]);
});

test.each([
  ['a canceled backup', backup(1, 401), [MAIL]],
  ['another command', backup(1, 400, { description: 'Removing instance backup' }), [MAIL]],
  ['another project', backup(1, 400, { metadata: { entity_url: '/1.0/instances/mail?project=b' } }), [MAIL]],
  ['a deleted instance', backup(1, 400), []],
  ['an unwatched instance', backup(1, 400), [{ ...MAIL, watch: false }]],
])('raises nothing for %s', (_title, operation, list) => {
  expect(setUp().read([operation], list)).toEqual([]);
});

test('raises nothing for a backup that fails after it was canceled', () => {
  const { read } = setUp();
  read([backup(1, 104)]);
  expect(read([backup(1, 400)])).toEqual([]);
});

test('takes a closed pipe for a canceled export only if Incus streamed it, however long the error is', () => {
  const err = `Backup create: Error adding "${'/dir'.repeat(200)}": io: read/write on closed pipe`;
  const streamed = backup(1, 400, { err, metadata: null, resources: { instances: ['/1.0/instances/mail'] } });
  expect(setUp('incus').read([streamed])).toEqual([]);
  expect(setUp('incus').read([{ ...streamed, err: 'disk full' }])).toEqual(OPEN);
  expect(setUp('incus').read([backup(1, 400, { err })])).toHaveLength(1);
  expect(setUp('lxd').read([streamed])).toHaveLength(1);
});
