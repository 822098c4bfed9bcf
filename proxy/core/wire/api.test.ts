import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { diff } from '../domain/activity/diff.ts';
import { assessmentOf } from '../domain/briefing/assessment.ts';
import { deltaOf } from '../domain/delta.ts';
import { snapshots } from '../domain/testing/arbitraries.ts';
import { NOW_MS, lifecycle, member, silent, snapshotOf } from '../domain/testing/snapshots.ts';
import { assess } from '../domain/verdict/assess.ts';
import { ClusterResponse, ClustersResponse, STREAM_EVENTS } from './api.ts';
import { ClusterView } from './delta.ts';

const overTheWire = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

const views = fc.tuple(snapshots, snapshots, fc.nat()).map(([before, snapshot, seq]): ClusterView => {
  const changes = diff(before, snapshot).map((change, i) => ({ ...change, id: i + 1 }));
  const flapping = [{ member: 'node-1', times: 3, atLeast: seq % 2 === 0, lastAtMs: NOW_MS }];
  return { seq, snapshot, changes: changes.toReversed(), events: [lifecycle(1)], flapping };
});

describe('JSON round trip', () => {
  it('preserves a view and a view event', async () => {
    await fc.assert(
      fc.property(views, (view) => {
        expect(ClusterView.parse(overTheWire(view))).toEqual(view);
        const event = { nowMs: NOW_MS, cluster: 'prod', view, assessment: assessmentOf(view.snapshot) };
        expect(STREAM_EVENTS.view.parse(overTheWire(event))).toEqual(event);
      }),
    );
  });

  it('preserves a delta', async () => {
    await fc.assert(
      fc.property(views, views, (before, after) => {
        const event = { nowMs: NOW_MS, cluster: 'prod', delta: deltaOf(before, after) };
        expect(STREAM_EVENTS.delta.parse(overTheWire(event))).toEqual(event);
      }),
    );
  });

  it('preserves a cluster response with its verdict', async () => {
    await fc.assert(
      fc.property(views, (view) => {
        const answer = { ...view, ...assessmentOf(view.snapshot), moment: null };
        expect(ClusterResponse.parse(overTheWire(answer))).toEqual(answer);
      }),
    );
  });

  it('preserves the clusters, hello and beat events', () => {
    const { cluster } = snapshotOf();
    const verdict = assess(snapshotOf(), NOW_MS);
    const clusters = {
      nowMs: NOW_MS,
      clusters: [
        {
          key: cluster.key,
          name: cluster.name,
          demo: false,
          product: cluster.product,
          serverVersion: null,
          level: verdict.level,
          sentence: verdict.sentence,
          quorumSentence: verdict.quorum.sentence,
          memberCount: 3,
          statuses: { Online: 3 },
          observedAtMs: null,
          rollCallIntervalMs: 2000,
        },
      ],
    };
    expect(ClustersResponse.parse(overTheWire(clusters))).toEqual(clusters);
    expect(STREAM_EVENTS.clusters.parse(overTheWire(clusters))).toEqual(clusters);
    const hello = { nowMs: NOW_MS, version: '0.1.0', build: 'b1', beatMs: 2000 };
    expect(STREAM_EVENTS.hello.parse(overTheWire(hello))).toEqual(hello);
    expect(STREAM_EVENTS.beat.parse({ nowMs: NOW_MS })).toEqual({ nowMs: NOW_MS });
  });
});

describe('ClusterView validation', () => {
  const view = { seq: 1, snapshot: snapshotOf(), changes: [], events: [], flapping: [] };

  it.each<[string, unknown]>([
    ['no members', { ...view, snapshot: { ...view.snapshot, members: undefined } }],
    ['a string timestamp', { ...view, snapshot: { ...view.snapshot, observedAtMs: '2026-11-23' } }],
    [
      'an unknown probe state',
      {
        ...view,
        snapshot: {
          ...view.snapshot,
          members: [{ ...member('a'), probe: { ...silent(), state: 'asleep' } }],
        },
      },
    ],
    ['an empty parts object', { ...view, snapshot: { ...view.snapshot, parts: {} } }],
    ['null', null],
  ])('rejects %s', (_what, value) => {
    expect(ClusterView.safeParse(value).success).toBe(false);
  });

  it('accepts unknown statuses and roles', () => {
    const odd = {
      ...view,
      snapshot: snapshotOf({ members: [member('a', { status: 'Hibernating', roles: ['oracle'] })] }),
    };
    expect(ClusterView.parse(overTheWire(odd))).toEqual(odd);
  });

  it('drops unknown fields', () => {
    expect(ClusterView.parse({ ...view, mood: 'good' })).toEqual(view);
  });
});
