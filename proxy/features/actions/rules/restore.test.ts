import { expect, it } from 'vitest';
import { instance, outcomesOf, stateOf } from '#core/domain/placement/testing/state.ts';
import { planMoveBack, planRestore } from './restore.ts';

const away = (name: string, { config = {}, ...options }: Parameters<typeof instance>[1] = {}) =>
  instance(name, {
    location: 'node-1',
    config: { 'volatile.evacuate.origin': 'node-3', ...config },
    ...options,
  });
const stoppedWith = (name: string, power: string) =>
  instance(name, { status: 'Stopped', config: { 'volatile.last_state.power': power } });

const INSTANCES = [
  away('web'),
  away('autostarted', { config: { 'boot.autostart': 'true' } }),
  away('dormant', { status: 'Stopped' }),
  away('vm', { type: 'virtual-machine', config: { 'migration.stateful': 'true' } }),
  away('from-elsewhere', { config: { 'volatile.evacuate.origin': 'node-2' } }),
  stoppedWith('db', 'RUNNING'),
  stoppedWith('off', 'STOPPED'),
];
const RESTORED = {
  web: 'restarts',
  autostarted: 'restarts',
  dormant: 'moves-stopped',
  vm: 'live-migrates',
  db: 'starts',
};

it.each(['LXD 5.0', 'LXD 5.21', 'LXD 6.9', 'Incus 6', 'Incus 7'] as const)(
  'a restore on %s returns instances to their origin and starts those that were running',
  (server) => {
    expect(outcomesOf(planRestore(stateOf(server, INSTANCES), 'node-3'))).toEqual(RESTORED);
  },
);

it('a restore deletes a running ephemeral instance and fails there', () => {
  const plan = planRestore(stateOf('LXD 6.9', [away('runner', { ephemeral: true }), away('web')]), 'node-3');
  expect(outcomesOf(plan)).toEqual({ runner: 'deleted', web: 'unknown' });
  expect(plan.failure?.memberStatus).toBe('Evacuated');
});

it.each([
  ['5.0.9', 'unchanged'],
  ['5.21.3', 'unchanged'],
  ['5.21.4', 'unknown'],
  ['6.3', 'unchanged'],
  ['6.4', 'unknown'],
])('on LXD %s, an instance that sorts after the failure of a restore is %s', (version, outcome) => {
  const state = stateOf('LXD 6.9', [away('db', { backups: ['backup0'] }), away('web')], {
    server: { product: 'lxd', version },
  });
  expect(outcomesOf(planRestore(state, 'node-3'))).toEqual({ db: 'fails', web: outcome });
});

it('a restore reports that the instances of an offline member cannot be read', () => {
  const plan = planRestore(
    stateOf('LXD 6.9', [instance('web', { location: 'node-1', status: 'Error' })]),
    'node-3',
  );
  expect(plan.limits).toMatchObject([{ kind: 'unreadable-instances', major: true }]);
});

it('a move-back restarts a stateful VM and leaves an ephemeral instance where it is', () => {
  const plan = planMoveBack(
    stateOf('LXD 5.21', [...INSTANCES, away('runner', { ephemeral: true })]),
    'node-3',
  );
  expect(outcomesOf(plan)).toEqual({ ...RESTORED, vm: 'restarts', runner: 'unchanged' });
});

it.each([
  ['LXD 5.0', 'restarts'],
  ['LXD 5.21', 'unknown'],
  ['Incus 6', 'fails'],
  ['Incus 7', 'restarts'],
] as const)('a frozen instance in a restore on %s: %s', (server, outcome) => {
  const plan = planRestore(stateOf(server, [away('paused', { status: 'Frozen' }), away('web')]), 'node-3');
  expect(outcomesOf(plan)).toEqual({ paused: outcome, web: 'restarts' });
  expect(plan.failure !== null).toBe(outcome === 'fails');
});

it.each([planRestore, planMoveBack])('on Incus a stopped instance returns to its local volume', (plan) => {
  const devices = { data: { type: 'disk', pool: 'local', source: 'data', path: '/data' } };
  const state = stateOf('Incus 7', [away('db', { status: 'Stopped', devices })]);
  expect(outcomesOf(plan(state, 'node-3'))).toEqual({ db: 'moves-stopped' });
});

it.each([
  ['Incus 6', { outcome: 'fails' }],
  ['Incus 7', { outcome: 'restarts', caveat: null }],
  ['LXD 6.9', { outcome: 'restarts', caveat: { kind: 'forced-stop' } }],
] as const)('predicts the restore of a Ready instance on %s', (server, expected) => {
  expect(planRestore(stateOf(server, [away('app', { status: 'Ready' })]), 'node-3').instances).toMatchObject([
    expected,
  ]);
});

it('a stored backup fails a restore, and a move-back leaves its instance running', () => {
  const state = stateOf('LXD 6.9', [away('db', { backups: ['backup0'] }), away('web')]);
  expect(outcomesOf(planRestore(state, 'node-3'))).toEqual({ db: 'fails', web: 'unknown' });
  expect(outcomesOf(planMoveBack(state, 'node-3'))).toEqual({ db: 'unchanged', web: 'restarts' });
});

it.each([
  ['Incus 7', { db: 'fails', mail: 'unchanged', web: 'unchanged' }, 'Evacuated'],
  ['Incus 7.7', { db: 'fails', mail: 'starts', web: 'restarts' }, 'Evacuated'],
  ['Incus 7.8', { db: 'fails', mail: 'starts', web: 'restarts' }, 'Online'],
] as const)('on %s, a local instance that cannot start gives %j and %s', (server, outcomes, status) => {
  const config = { 'volatile.last_state.power': 'RUNNING', 'security.protection.start': 'true' };
  const instances = [
    instance('db', { status: 'Stopped', config }),
    stoppedWith('mail', 'RUNNING'),
    away('web'),
  ];
  const plan = planRestore(stateOf(server, instances), 'node-3');
  expect([outcomesOf(plan), plan.failure?.memberStatus]).toEqual([outcomes, status]);
});

it.each([
  ['Incus 7.7', {}, 'moves-stopped'],
  ['Incus 7.8', {}, 'starts'],
  ['Incus 7.8', { 'security.protection.start': 'true' }, 'fails'],
] as const)(
  'on %s, an instance that was left stopped elsewhere with %j is planned as %s',
  (server, config, outcome) => {
    const web = away('web', {
      status: 'Stopped',
      config: { 'volatile.last_state.power': 'RUNNING', ...config },
    });
    const plan = planRestore(stateOf(server, [web, away('off', { status: 'Stopped' })]), 'node-3');
    expect(outcomesOf(plan)).toEqual({ web: outcome, off: 'moves-stopped' });
  },
);
