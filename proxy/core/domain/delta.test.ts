import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RecordedChange } from '../wire/change.ts';
import { type ClusterView, Delta } from '../wire/delta.ts';
import type { RecordedEvent } from '../wire/event.ts';
import type { Flapping } from '../wire/flapping.ts';
import { MAX_CHANGES, MAX_EVENTS } from './activity/limits.ts';
import { applyDelta, deltaOf } from './delta.ts';
import { snapshots } from './testing/arbitraries.ts';
import { one, three, two } from './testing/reasons.ts';
import {
  NOW_MS,
  SECOND,
  answering,
  lifecycle,
  member,
  operation,
  snapshotOf,
  vitals,
  warning,
} from './testing/snapshots.ts';

const recorded = (id: number): RecordedChange => ({
  id,
  atMs: NOW_MS + id,
  kind: 'status',
  member: 'node-1',
  before: 'Online',
  after: 'Offline',
  note: null,
  sinceMs: null,
});

/** The latest changes after `count` have been recorded, newest first. */
const changesAfter = (count: number): RecordedChange[] =>
  Array.from({ length: Math.min(count, MAX_CHANGES) }, (_, i) => recorded(count - i));

const eventsAfter = (count: number): RecordedEvent[] =>
  Array.from({ length: Math.min(count, MAX_EVENTS) }, (_, i) => lifecycle(count - i));

const flappingAfter = (times: number): Flapping[] =>
  times < 3 ? [] : [{ member: 'node-1', times, atLeast: false, lastAtMs: NOW_MS }];

const viewOf = (seq: number, members = [one, two, three], changes = 0): ClusterView => ({
  seq,
  snapshot: snapshotOf({ members, observedAtMs: NOW_MS + seq }),
  changes: changesAfter(changes),
  events: eventsAfter(changes),
  flapping: flappingAfter(changes),
});

/** Round-trips a delta through JSON and its schema. */
const sent = (delta: Delta): Delta => Delta.parse(JSON.parse(JSON.stringify(delta)));

describe('a delta', () => {
  it('is empty if nothing changed', () => {
    expect(deltaOf(viewOf(1), viewOf(2))).toMatchObject({
      from: 1,
      seq: 2,
      order: null,
      members: [],
      probes: {},
      pulses: {},
      vitals: {},
      operations: null,
      warnings: null,
      changes: [],
      events: [],
      flapping: null,
    });
  });

  it('contains only the vitals of an otherwise unchanged member', () => {
    const busy = vitals({ load: [9, 5, 1] });
    const delta = deltaOf(viewOf(1), viewOf(2, [one, { ...two, vitals: busy }, three]));
    expect(delta).toMatchObject({ members: [], probes: {}, pulses: {}, vitals: { 'node-2': busy } });
  });

  it('contains the full operation and warning lists only if they changed', () => {
    const [before, after] = [viewOf(1), viewOf(2)];
    after.snapshot = { ...after.snapshot, operations: [operation('a')] };
    expect(deltaOf(before, after)).toMatchObject({ operations: [operation('a')], warnings: null });
    after.snapshot = { ...before.snapshot, warnings: [warning('w')] };
    expect(deltaOf(before, after)).toMatchObject({ operations: null, warnings: [warning('w')] });
  });

  it('contains only the latency and time of an otherwise unchanged probe', () => {
    const probe = { ...two.probe, latencyMs: 9, observedAtMs: NOW_MS + SECOND };
    const delta = deltaOf(viewOf(1), viewOf(2, [one, { ...two, probe }, three]));
    const pulses = { 'node-2': [9, NOW_MS + SECOND] };
    expect(delta).toMatchObject({ order: null, members: [], probes: {}, pulses });
  });

  it('contains only the probe of an otherwise unchanged member', () => {
    const probe = { ...two.probe, state: 'silent' as const, latencyMs: null };
    const delta = deltaOf(viewOf(1), viewOf(2, [one, { ...two, probe }, three]));
    expect(delta).toMatchObject({ order: null, members: [], probes: { 'node-2': probe }, pulses: {} });
  });

  it('contains the whole member if its LXD data changed', () => {
    const evacuated = { ...two, status: 'Evacuated' };
    expect(deltaOf(viewOf(1), viewOf(2, [one, evacuated, three]))).toMatchObject({
      order: null,
      members: [evacuated],
      probes: {},
    });
  });

  it('contains the order if members were added, removed or reordered', () => {
    const four = member('node-4');
    expect(deltaOf(viewOf(1), viewOf(2, [one, two, three, four]))).toMatchObject({
      order: ['node-1', 'node-2', 'node-3', 'node-4'],
      members: [four],
    });
    expect(deltaOf(viewOf(1), viewOf(2, [one, three]))).toMatchObject({
      order: ['node-1', 'node-3'],
      members: [],
    });
    expect(deltaOf(viewOf(1), viewOf(2, [two, one, three]))).toMatchObject({
      order: ['node-2', 'node-1', 'node-3'],
      members: [],
    });
  });

  it('contains new changes and events, newest first', () => {
    const { changes, events } = deltaOf(viewOf(1, [one], 3), viewOf(2, [one], 5));
    expect(changes.map(({ id }) => id)).toEqual([5, 4]);
    expect(events.map(({ id }) => id)).toEqual([5, 4]);
  });

  it('does not apply to a view other than its base', () => {
    const delta = deltaOf(viewOf(2), viewOf(3));
    expect(applyDelta(viewOf(1), delta)).toBeNull();
    expect(applyDelta(viewOf(3), delta)).toBeNull();
    expect(applyDelta(viewOf(2), delta)).toEqual(viewOf(3));
  });

  it('ignores the probe and vitals of an unknown member', () => {
    const strangers = {
      probes: { nobody: answering() },
      pulses: { nobody: [1, NOW_MS] as [number, number] },
      vitals: { nobody: vitals() },
    };
    const delta = { ...deltaOf(viewOf(1), viewOf(2)), ...strangers };
    expect(applyDelta(viewOf(1), delta)).toEqual(viewOf(2));
  });
});

describe('for any two views of one run', () => {
  /** A shuffled subset of the members, to cover additions, removals and reordering. */
  const someView = fc
    .tuple(snapshots, fc.iterator(fc.nat(9), { minLength: Infinity }))
    .map(([snapshot, random]) => ({
      ...snapshot,
      members: snapshot.members
        .map((each) => ({ each, key: random.next().value ?? 0 }))
        .filter(({ key }) => key > 1)
        .toSorted((a, b) => a.key - b.key)
        .map(({ each }) => each),
    }));
  const steps = fc.record({
    before: someView,
    after: someView,
    seq: fc.nat(),
    changes: fc.nat(2 * MAX_CHANGES),
    more: fc.nat(2 * MAX_CHANGES),
  });

  it('applying the delta yields the second view, even with changes beyond the cap', async () => {
    await fc.assert(
      fc.property(steps, ({ before, after, seq, changes, more }) => {
        const recordedAfter = (count: number) => ({
          changes: changesAfter(count),
          events: eventsAfter(count),
          flapping: flappingAfter(count),
        });
        const from: ClusterView = { seq, snapshot: before, ...recordedAfter(changes) };
        const to: ClusterView = { seq: seq + 1, snapshot: after, ...recordedAfter(changes + more) };
        const kept = structuredClone(from);
        expect(applyDelta(from, sent(deltaOf(from, to)))).toEqual(to);
        expect(from).toEqual(kept);
      }),
    );
  });

  it('the delta contains no unchanged member', async () => {
    await fc.assert(
      fc.property(someView, fc.nat(), (snapshot, seq) => {
        const view = { seq, snapshot, changes: [], events: [], flapping: flappingAfter(3) };
        const { frame: _frame, ...delta } = deltaOf(view, { ...structuredClone(view), seq: seq + 1 });
        expect(delta).toEqual({
          from: seq,
          seq: seq + 1,
          order: null,
          members: [],
          probes: {},
          pulses: {},
          vitals: {},
          operations: null,
          warnings: null,
          changes: [],
          events: [],
          flapping: null,
        });
      }),
    );
  });
});

it('keeps the identity of the changes and events if a delta adds none', () => {
  const before = viewOf(1, undefined, 3);
  const after = applyDelta(before, deltaOf(before, { ...before, seq: 2 }));
  expect(after?.changes).toBe(before.changes);
  expect(after?.events).toBe(before.events);
});
