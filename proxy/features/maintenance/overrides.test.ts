import { expect, it } from 'vitest';
import { isWorse } from '#core/domain/placement/risks.ts';
import { GIB, instance, member, stateOf } from '#core/domain/placement/testing/state.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { NOW_MS, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { StoredMaintenanceRun } from '#core/history/stored/maintenance-run.ts';
import type { Gate } from '#core/wire/maintenance-run.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { assess } from '../actions/preview/assess.ts';
import type { Context } from '../actions/preview/findings.ts';
import { previewGates } from './checks/preview-gates.ts';
import { applyCommand } from './commands.ts';
import { overridesFor, withOverrides } from './overrides.ts';
import { type RollingRun, newRun } from './run.ts';
import { transition } from './transition.ts';

/** Evacuates node-3, whose only possible target has `freeGib` of free memory. */
function check(instances: PlacementInstance[], freeGib = 32) {
  const members = [
    member('node-1', { memory: { totalBytes: 128 * GIB, usedBytes: (128 - freeGib) * GIB } }),
    member('node-2', { config: { 'scheduler.instance': 'manual' } }),
    member('node-3'),
  ];
  const state = stateOf('LXD 5.21', instances, { members });
  const context: Context = {
    snapshot: snapshotOf({ members: threeHealthy() }),
    server: {
      ...state.server,
      serverName: 'node-1',
      clustered: true,
      apiExtensions: new Set(),
      facts: serverFacts(),
    },
    state,
    visibility: 'all',
    operations: [],
    volumes: [],
    nowMs: NOW_MS,
  };
  const assessment = assess({ kind: 'evacuate', member: 'node-3', mode: 'auto' }, context);
  const gate = previewGates('node-3', assessment, context).find(({ id }) => id === 'capacity');
  if (gate === undefined) throw new Error('There is no capacity gate.');
  return { gate, risks: assessment.preview.risks };
}

const short = (neededGib: number, freeGib: number) =>
  check([instance('db', { config: { 'limits.memory': `${neededGib}GiB` } })], freeGib);

const checked = (run: RollingRun, gate: Gate): RollingRun =>
  transition(run, { kind: 'gates-checked', gates: [gate], isSettling: false }, NOW_MS);

const pausedAt = (gate: Gate): RollingRun =>
  checked(
    newRun(
      'prod',
      { id: 'run', members: ['node-3'], waitFor: 'reboot' },
      { name: 'ana', by: 'account', address: '::1' },
      NOW_MS,
    ),
    gate,
  );

const override = (run: RollingRun, { causes = [] }: Gate) =>
  applyCommand(run, { command: 'override', member: 'node-3', gates: ['capacity'], causes }, 'ana', NOW_MS);

function overridden(current: Gate, seen = current): RollingRun {
  const result = override(pausedAt(current), seen);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const stateIn = (run: RollingRun): string | undefined => run.members[0]?.gates[0]?.state;

it.each([
  [9, 8.5, true],
  [9, 7.7, true],
  [9, 6, false],
  [90, 1, false],
])('consent to 9 GiB with 8 free covers %d with %d free: %s', (needed, free, isCovered) => {
  const [seen, now] = [short(9, 8), short(needed, free)];
  expect(stateIn(checked(overridden(seen.gate), now.gate))).toBe(isCovered ? 'overridden' : 'failed');
  expect(isWorse(now.risks, seen.risks)).toBe(!isCovered);
  expect(override(pausedAt(now.gate), seen.gate).ok).toBe(isCovered);
});

it('measures growth from the shortfall that the operator saw', () => {
  const run = checked(overridden(short(9, 7.6).gate, short(9, 8).gate), short(9, 7.6).gate);
  expect(stateIn(run)).toBe('overridden');
  expect(stateIn(checked(run, short(9, 7.2).gate))).toBe('failed');
});

it('does not reinstate a withdrawn override when the shortfall shrinks', () => {
  const { gate } = short(9, 8);
  expect(stateIn(checked(checked(overridden(gate), short(90, 1).gate), gate))).toBe('failed');
});

it('does not depend on the wording of the message', () => {
  const { gate } = short(9, 8);
  expect(stateIn(checked(overridden(gate), { ...gate, message: 'Reworded.' }))).toBe('overridden');
});

const PROTECTED = { config: { 'security.protection.start': 'true' } };
const LIVE = { config: { 'cluster.evacuate': 'live-migrate' } };
const BROKEN = { type: 'virtual-machine', status: 'Error' };

it.each<[string, PlacementInstance[], PlacementInstance[]]>([
  ['another instance', [instance('a', PROTECTED)], [instance('b', PROTECTED)]],
  ['another cause', [instance('a', LIVE)], [instance('a', PROTECTED)]],
  ['a VM that enters Error', [instance('a', PROTECTED)], [instance('a', BROKEN)]],
  [
    'a new doubt',
    [instance('b', PROTECTED)],
    [instance('a', { config: { 'cluster.evacuate': 'new' } }), instance('b', PROTECTED)],
  ],
])('does not cover %s', (_title, before, after) => {
  const [seen, now] = [check(before), check(after)];
  expect(withOverrides([seen.gate, now.gate], overridesFor(seen.gate))).toMatchObject([
    { state: 'overridden' },
    { state: 'failed' },
  ]);
  expect(isWorse(now.risks, seen.risks)).toBe(true);
});

it('fails the gate for a VM in Error and advises a forced stop', () => {
  expect(check([instance('a', BROKEN)]).gate).toMatchObject({
    state: 'failed',
    message: expect.stringMatching(/force/i),
  });
});

it('asks again after an override that version 1.0.0 stored as a sentence', () => {
  const sentence =
    'node-1 may run out of memory: the instances that will run there need SIZE, and it has SIZE free. Stop or move some instances first.';
  const { gate } = short(9, 8);
  const run = overridden(gate);
  const members = run.members.map((each) => ({
    ...each,
    gates: [{ ...gate, state: 'overridden', causes: [sentence] }],
    overrides: [`capacity\n${sentence}`],
  }));
  expect(checked(StoredMaintenanceRun.parse({ ...run, members }), gate).pause?.kind).toBe('gate');
});

it('calls the memory that a target has left available, as the pages do', () => {
  expect(short(9, 8).gate.message).toContain('8 GiB available');
});
