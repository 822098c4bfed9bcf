import { describe, expect, it } from 'vitest';
import { type ServerName, instance, outcomesOf, stateOf } from '#core/domain/placement/testing/state.ts';
import type { PlacementInstance, Plan } from '#core/domain/placement/types.ts';
import { planEvacuation } from './evacuation.ts';
import { planStateChange } from './instance-actions.ts';
import { planMoveBack, planRestore } from './restore.ts';
import { findRoundTripProblems } from './round-trip.ts';

const PROTECTED = { 'security.protection.start': 'true' };
const WAS_RUNNING = { 'volatile.last_state.power': 'RUNNING' };
const DISPLACED = { 'volatile.evacuate.origin': 'node-3' };

const evacuate = (server: ServerName, ...instances: PlacementInstance[]): Plan =>
  planEvacuation(stateOf(server, instances), 'node-3', 'auto');

describe('security.protection.start', () => {
  it('fails the evacuation after the move and leaves the instance stopped', () => {
    const plan = evacuate('LXD 6.9', instance('a', { config: PROTECTED }), instance('b'));
    expect(outcomesOf(plan)).toEqual({ a: 'fails', b: 'unchanged' });
    expect(plan.instances[0]).toMatchObject({
      cause: 'start-protected',
      keepsRunning: false,
      eligible: ['node-1', 'node-2'],
    });
    expect(plan.failure?.memberStatus).toBe('Evacuated');
  });

  it('fails a live migration', () => {
    const vm = instance('a', {
      type: 'virtual-machine',
      config: { ...PROTECTED, 'migration.stateful': 'true' },
    });
    expect(evacuate('LXD 6.9', vm).instances).toMatchObject([{ outcome: 'fails', keepsRunning: true }]);
  });

  it.each([
    ['LXD 5.21', 'moves-stopped'],
    ['LXD 6.9', 'moves-stopped'],
    ['Incus 7', 'fails'],
  ] as const)('on %s, a stopped instance with autostart has the outcome %s', (server, outcome) => {
    const stopped = instance('a', { status: 'Stopped', config: { ...PROTECTED, 'boot.autostart': 'true' } });
    expect(outcomesOf(evacuate(server, stopped))).toEqual({ a: outcome });
  });

  it('predicts the failure of the restore before an evacuation stops the instance in place', () => {
    const state = stateOf('LXD 6.9', [
      instance('a', { config: { ...PROTECTED, 'cluster.evacuate': 'stop' } }),
    ]);
    const plan = planEvacuation(state, 'node-3', 'auto');
    expect(plan.failure).toBeNull();
    expect(findRoundTripProblems(plan, state)).toMatchObject([
      { kind: 'restore-fails', cause: 'start-protected' },
    ]);
  });

  it.each(['LXD 6.9', 'Incus 7'] as const)('on %s, a failed local start prevents every return', (server) => {
    const state = stateOf(server, [
      instance('a', { location: 'node-1', config: DISPLACED }),
      instance('b', { status: 'Stopped', config: { ...PROTECTED, ...WAS_RUNNING } }),
    ]);
    const plan = planRestore(state, 'node-3');
    expect(outcomesOf(plan)).toEqual({ a: 'unchanged', b: 'fails' });
    expect(plan.failure).not.toBeNull();
  });

  it('fails a restore that restarts the instance, which a move back leaves running', () => {
    const state = stateOf('LXD 6.9', [
      instance('a', { location: 'node-1', config: { ...PROTECTED, ...DISPLACED } }),
    ]);
    expect(outcomesOf(planRestore(state, 'node-3'))).toEqual({ a: 'fails' });
    expect(outcomesOf(planMoveBack(state, 'node-3'))).toEqual({ a: 'unchanged' });
  });

  it.each([planRestore, planMoveBack])(
    'plans no start for an instance that was left stopped (%#)',
    (plan) => {
      const left = instance('a', {
        status: 'Stopped',
        location: 'node-1',
        config: { ...PROTECTED, ...DISPLACED },
      });
      expect(plan(stateOf('LXD 6.9', [left]), 'node-3', () => true).instances).toMatchObject([
        { outcome: 'moves-stopped', caveat: { kind: 'start-protected' } },
      ]);
    },
  );

  it.each([
    ['start', 'Stopped', { outcome: 'fails', cause: 'start-protected' }],
    ['restart', 'Running', { outcome: 'fails', cause: 'start-protected' }],
    ['stop', 'Running', { outcome: 'stops', caveat: { kind: 'start-protected' } }],
  ] as const)('affects the action %s', (change, status, expected) => {
    const all = [instance('a', { status, config: PROTECTED })];
    expect(planStateChange(stateOf('LXD 6.9', all), all, change).instances).toMatchObject([expected]);
  });
});

describe('a VM in Error', () => {
  const broken = (config = {}, location = 'node-3'): PlacementInstance =>
    instance('a', {
      type: 'virtual-machine',
      status: 'Error',
      location,
      config: { ...WAS_RUNNING, ...config },
    });

  it.each([
    ['auto', 'runs-twice'],
    ['stop', 'in-error'],
  ])('has an unknown outcome with cluster.evacuate=%s', (mode, cause) => {
    expect(evacuate('LXD 6.9', broken({ 'cluster.evacuate': mode })).instances).toMatchObject([
      { outcome: 'unknown', cause },
    ]);
  });

  it('is moved by a restore, but not by Rollcall', () => {
    const state = stateOf('LXD 6.9', [broken(DISPLACED, 'node-1')]);
    expect(planRestore(state, 'node-3').instances).toMatchObject([
      { outcome: 'unknown', cause: 'runs-twice' },
    ]);
    expect(planMoveBack(state, 'node-3').instances).toMatchObject([{ outcome: 'unknown', eligible: [] }]);
  });

  it.each([
    [true, 'stops'],
    [false, 'unknown'],
  ])('stops only by force (%s)', (isForced, outcome) => {
    const all = [broken()];
    expect(outcomesOf(planStateChange(stateOf('LXD 6.9', all), all, 'stop', isForced))).toEqual({
      a: outcome,
    });
  });
});

it.each([
  ['LXD 6.10', false, 'fails'],
  ['LXD 6.10', true, 'stops'],
  ['LXD 5.0', false, 'stops'],
] as const)('the stop of a frozen instance on %s (forced: %s) %s', (server, isForced, outcome) => {
  const all = [instance('a', { status: 'Frozen' })];
  expect(outcomesOf(planStateChange(stateOf(server, all), all, 'stop', isForced))).toEqual({ a: outcome });
});

describe.each([
  ['on its member', 'node-3', ['fails', 'fails', 'fails']],
  ['on another member', 'node-1', ['starts', 'restarts', 'starts']],
])('an instance with a namesake on the same bridge, %s', (_, location, [start, restart, restore]) => {
  const devices = { eth0: { type: 'nic', network: 'managed' } };
  const other = instance('web', { project: 'shop', location, devices });
  const stateWith = (own: PlacementInstance) =>
    stateOf('LXD 6.10', [own, other], {
      networks: [{ name: 'managed', type: 'bridge', managed: true, hasDns: true }],
    });
  const running = instance('web', { devices });
  const stopped = instance('web', {
    devices,
    status: 'Stopped',
    config: WAS_RUNNING,
  });

  it(`${start} in a start`, () =>
    expect(outcomesOf(planStateChange(stateWith(stopped), [stopped], 'start'))).toEqual({ web: start }));

  it(`${restart} in a restart`, () =>
    expect(outcomesOf(planStateChange(stateWith(running), [running], 'restart'))).toEqual({ web: restart }));

  it(`${restore} in a restore`, () =>
    expect(outcomesOf(planRestore(stateWith(stopped), 'node-3'))).toEqual({ web: restore }));
});
