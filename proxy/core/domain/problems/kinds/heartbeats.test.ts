import { describe, expect, it } from 'vitest';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { one, third, two } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, SECOND, answering, offline, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { Operation } from '#core/wire/operation.ts';
import { detectProblems } from '../detect.ts';
import { subjectOf } from '../kind.ts';
import { RECOVERED } from '../recovery.ts';
import { KINDS } from '../registry.ts';
import type { SensorReading } from '../sensor-reading.ts';
import { situationOf } from '../situation.ts';

const respondingFor = (forMs: number): ObservedSnapshot =>
  snapshotOf(third(offline('node-3', 10 * MINUTE, { probe: answering({ forMs }) })));

function detect(snapshot: ObservedSnapshot, key = 'member-down/node-3') {
  const problem = detectProblems(situationOf(snapshot, NOW_MS)).get(key);
  return { ...problem, step: problem && KINDS[problem.code].nextStep?.(problem) };
}

it.each([
  [undefined, 30, 'recovering'],
  [undefined, 31, 'present'],
  [11_000, 30, 'recovering'],
  [120_000, 130, 'recovering'],
  [120_000, 131, 'present'],
])(
  'with a threshold of %s ms, a member that is Offline %d s after its return is %s',
  (ms, seconds, state) => {
    const snapshot = respondingFor(seconds * SECOND);
    const cluster = { ...snapshot.cluster, ...(ms && { offlineThresholdMs: ms }) };
    expect(detect({ ...snapshot, cluster })).toMatchObject({ code: 'offline-yet-answering', state });
  },
);

describe('a running operation', () => {
  const session: Operation = {
    id: 'a',
    class: 'websocket',
    description: 'Executing command',
    status: 'Running',
    status_code: 103,
    location: 'node-3',
    may_cancel: false,
    err: '',
    createdAtMs: NOW_MS - 20 * MINUTE,
    updatedAtMs: NOW_MS - 20 * MINUTE,
    progress: null,
    subjects: [],
    requestor: null,
  };
  const detectWith = (differs: Partial<Operation>) =>
    detect({ ...respondingFor(20 * MINUTE), operations: [{ ...session, ...differs }] });

  it('is named before the network, and leaves the member degraded', () => {
    expect(detectWith({})).toMatchObject({ level: 'degraded', state: 'present' });
    expect(detectWith({}).step).toMatch(/Executing command.*network/);
  });

  it('is named if the list dropped it just before the status changed', () => {
    const { step } = detect({ ...respondingFor(20 * MINUTE), vanishedOperations: [session] });
    expect(step).toContain('Executing command');
  });

  it.each([{ location: 'node-2' }, { status_code: 200 }, { class: 'token' }])(
    'is not named with %o',
    (differs) => {
      expect(detectWith(differs).step).toMatch(/^Check the network/);
    },
  );
});

const measured: SensorReading = { symptoms: [], recovery: () => RECOVERED };
const skewed = (seconds: number): SensorReading => ({
  ...measured,
  symptoms: [{ subject: subjectOf(one), level: 'notice', params: { seconds }, isConfirmed: false }],
});
const withoutSecond: SensorReading = {
  ...measured,
  recovery: ({ subject }) => (subject.member === two.server_name ? 'unobserved' : RECOVERED),
};

it.each([
  ['they agree', false, measured],
  ['they differ too little to matter', false, skewed(3)],
  ['one is wrong', true, skewed(-40)],
  ['one was not measured', true, withoutSecond],
  ['the comparison is turned off', true, undefined],
])('if %s, advice about clocks is %s', (_when, isGiven, reading) => {
  const readings = reading ? { 'clock-skew': reading } : {};
  const members = ['node-1', 'node-2', 'node-3'].map((name) => offline(name, MINUTE, { probe: answering() }));
  const steps = [
    detect({ ...respondingFor(20 * MINUTE), readings }).step,
    detect({ ...snapshotOf({ members }), readings }, 'cluster/heartbeats').step,
  ];
  expect(steps.map((step) => step?.includes('clocks'))).toEqual([isGiven, isGiven]);
});
