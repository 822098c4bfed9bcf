import { describe, expect, it } from 'vitest';
import { NOW_MS, failed, online, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import type { StatusSpan } from '~wire/series.ts';
import {
  ABSENT,
  intervalAt,
  endLane,
  lastSeen,
  lanesOf,
  laneProbeShape,
  statusKind,
  statusShape,
  wasMember,
} from './member-lanes.ts';

const ago = (ms: number): number => NOW_MS - ms;
const span = (agoMs: number, status: string | null, probe: StatusSpan['ours'] = 'answering'): StatusSpan => ({
  fromMs: ago(agoMs),
  status,
  ours: probe,
});

const node = online('node-1');
const live = snapshotOf({ members: [node] });
const STALE_MS = 30_000;
const stale = snapshotOf({
  members: [online('node-1', undefined, { probe: silent({ ageMs: STALE_MS }) })],
  parts: { members: failed('timeout', STALE_MS) },
});

describe('a lane', () => {
  const lane = lanesOf({
    members: {
      'node-1': [
        span(540_000, 'Online'),
        span(60_000, 'Online', 'silent'),
        span(40_000, 'Offline', 'silent'),
      ],
    },
  })('node-1');

  it('has separate intervals for the server status and the probe', () => {
    const { status, probe } = endLane(lane, lastSeen(node, live, NOW_MS), NOW_MS);
    expect(status).toEqual([
      { fromMs: ago(540_000), toMs: ago(40_000), value: 'Online' },
      { fromMs: ago(40_000), toMs: NOW_MS, value: 'Offline' },
    ]);
    expect(probe).toEqual([
      { fromMs: ago(540_000), toMs: ago(60_000), value: 'answering' },
      { fromMs: ago(60_000), toMs: NOW_MS, value: 'silent' },
    ]);
  });

  it('shows when a member responded slowly', () => {
    const slow = lanesOf({
      members: {
        'node-1': [span(60_000, 'Online'), { ...span(40_000, 'Online'), slow: true }, span(10_000, 'Online')],
      },
    })('node-1');
    const { status, probe } = endLane(slow, lastSeen(node, live, NOW_MS), NOW_MS);
    expect(status).toHaveLength(1);
    expect(probe.map(({ fromMs, value }) => [NOW_MS - fromMs, laneProbeShape(value)])).toEqual([
      [60_000, 'online'],
      [40_000, 'attention'],
      [10_000, 'online'],
    ]);
  });

  it('is unknown after the last observation', () => {
    const [member = node] = stale.members;
    const { status, probe } = endLane(lane, lastSeen(member, stale, NOW_MS), NOW_MS);
    expect(status.at(-1)).toEqual({ fromMs: ago(STALE_MS), toMs: NOW_MS, value: null });
    expect(probe.at(-1)).toEqual({ fromMs: ago(STALE_MS), toMs: NOW_MS, value: 'unknown' });
    expect(intervalAt(status, ago(STALE_MS) - 1)?.value).toBe('Offline');
  });

  it('handles members named after Object.prototype properties', () => {
    const odd = lanesOf({ members: Object.fromEntries([['constructor', [span(1000, 'Online')]]]) });
    expect(odd('constructor').status).toHaveLength(1);
    expect(odd('toString').status).toEqual([]);
    expect(odd('constructor')).toBe(odd('constructor'));
  });
});

describe('a removed member', () => {
  const gone = lanesOf({ members: { a: [span(9000, 'Online'), span(4000, null, 'absent')] } })('a');

  it('is absent, not unknown, after its removal', () => {
    const heard = { lxdMs: ago(5000), probeMs: ago(5000) };
    const { status, probe } = endLane(gone, heard, NOW_MS);
    expect(status.at(-1)).toEqual({ fromMs: ago(4000), toMs: NOW_MS, value: ABSENT });
    expect(probe.at(-1)).toEqual({ fromMs: ago(4000), toMs: NOW_MS, value: 'absent' });
    expect(statusKind(ABSENT)).toBeNull();
  });

  it('counts as a member only in ranges that start before its removal', () => {
    expect(wasMember(gone, { fromMs: ago(5000), toMs: NOW_MS })).toBe(true);
    expect(wasMember(gone, { fromMs: ago(3000), toMs: NOW_MS })).toBe(false);
  });
});

it('maps every status and probe state to a shape', () => {
  expect([null, 'Online', 'Offline', 'Evacuated', 'Blocked', 'whatever'].map(statusShape)).toEqual([
    'unknown',
    'online',
    'offline',
    'evacuated',
    'attention',
    'attention',
  ]);
  expect((['answering', 'silent', 'wrong', 'pending', 'unknown'] as const).map(laneProbeShape)).toEqual([
    'online',
    'offline',
    'attention',
    'unknown',
    'unknown',
  ]);
});
