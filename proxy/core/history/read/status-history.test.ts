import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DataGap } from '#core/wire/history-point.ts';
import { LEADER_LANE, VERDICT_LANE, memberLane } from '../facts.ts';
import type { Fact, Json } from '../store.ts';
import { type StatusHistoryInput, dataGapsOf, overlayGaps, buildStatusHistory } from './status-history.ts';

const lane = (name: string, fromMs: number, value: Json): Fact => ({ kind: 'lane', name, fromMs, value });
const member = (name: string, fromMs: number, status: string | null, probe = 'answering'): Fact =>
  lane(memberLane(name), fromMs, { status, ours: probe });
const watch = (fromMs: number, cause: string | null): Fact => ({
  kind: 'watch',
  name: '',
  fromMs,
  value: cause === null ? { state: 'watching' } : { state: 'blind', cause },
});
const historyOf = (facts: readonly Fact[], differs: Partial<StatusHistoryInput> = {}) =>
  buildStatusHistory({
    facts,
    renamings: [],
    dataGaps: dataGapsOf(facts, []),
    firstMs: 0,
    range: { fromMs: 0, toMs: 1000 },
    nowMs: 1000,
    unreadable: [],
    ...differs,
  });

describe('status history', () => {
  it('contains the initial state and every change', () => {
    const { members, leaders, levels } = historyOf([
      member('a', 0, 'Online'),
      member('a', 400, 'Offline', 'silent'),
      lane(LEADER_LANE, 0, { member: 'a' }),
      lane(LEADER_LANE, 450, { member: 'b' }),
      lane(VERDICT_LANE, 0, { level: 'ok' }),
      lane(VERDICT_LANE, 400, { level: 'degraded' }),
    ]);
    expect(members).toEqual({
      a: [
        { fromMs: 0, status: 'Online', ours: 'answering' },
        { fromMs: 400, status: 'Offline', ours: 'silent' },
      ],
    });
    expect(leaders).toEqual([
      { fromMs: 0, member: 'a' },
      { fromMs: 450, member: 'b' },
    ]);
    expect(levels).toEqual([
      { fromMs: 0, level: 'ok' },
      { fromMs: 400, level: 'degraded' },
    ]);
  });

  it('marks a member absent before it joins and after it leaves', () => {
    const { members } = historyOf([member('a', 300, 'Online'), lane(memberLane('a'), 600, null)]);
    expect(members['a']?.map(({ fromMs, ours: probe }) => [fromMs, probe])).toEqual([
      [0, 'absent'],
      [300, 'answering'],
      [600, 'absent'],
    ]);
  });

  it('is unknown in a data gap and before recording starts', () => {
    const facts = [
      member('a', 100, 'Online'),
      lane(LEADER_LANE, 100, { member: 'a' }),
      lane(VERDICT_LANE, 100, { level: 'ok' }),
      watch(300, 'not-running'),
      watch(500, null),
    ];
    const { members, leaders, levels, blind: dataGaps } = historyOf(facts, { firstMs: 100 });
    expect(members['a']).toEqual([
      { fromMs: 0, status: null, ours: 'unknown' },
      { fromMs: 100, status: 'Online', ours: 'answering' },
      { fromMs: 300, status: null, ours: 'unknown' },
      { fromMs: 500, status: 'Online', ours: 'answering' },
    ]);
    expect(leaders.map((stretch) => stretch.member)).toEqual([null, 'a', null, 'a']);
    expect(levels.map(({ level }) => level)).toEqual(['unknown', 'ok', 'unknown', 'ok']);
    expect(dataGaps).toEqual([{ fromMs: 300, toMs: 500, cause: 'not-running' }]);
  });

  it('keeps probe results while the member list is unavailable', () => {
    const { members, blind: dataGaps } = historyOf([
      member('a', 0, 'Online'),
      watch(200, 'unanswered'),
      member('a', 206, null, 'answering'),
    ]);
    expect(members['a']?.at(-1)).toEqual({ fromMs: 206, status: null, ours: 'answering' });
    expect(dataGaps).toEqual([{ fromMs: 200, toMs: null, cause: 'unanswered' }]);
  });

  it('tracks a renamed member, even if its old name is reused', () => {
    const facts = [
      member('old', 0, 'Online'),
      lane(memberLane('old'), 500, null),
      member('new', 500, 'Offline'),
    ];
    const renamings = [{ atMs: 500, before: 'old', after: 'new' }];
    expect(historyOf(facts, { renamings }).members).toEqual({
      new: [
        { fromMs: 0, status: 'Online', ours: 'answering' },
        { fromMs: 500, status: 'Offline', ours: 'answering' },
      ],
    });
    const reused = historyOf([...facts, member('old', 700, 'Online')], { renamings });
    expect(reused.members).toEqual({
      old: [
        { fromMs: 0, status: null, ours: 'absent' },
        { fromMs: 700, status: 'Online', ours: 'answering' },
      ],
      new: [
        { fromMs: 0, status: 'Online', ours: 'answering' },
        { fromMs: 500, status: 'Offline', ours: 'answering' },
      ],
    });
  });

  it('tracks members that swap names simultaneously', () => {
    const facts = [
      member('a', 0, 'Offline'),
      member('b', 0, 'Online'),
      member('a', 300, 'Online'),
      member('b', 300, 'Offline'),
    ];
    const renamings = [
      { atMs: 300, before: 'a', after: 'b' },
      { atMs: 300, before: 'b', after: 'a' },
    ];
    expect(historyOf(facts, { renamings }).members).toEqual({
      a: [{ fromMs: 0, status: 'Online', ours: 'answering' }],
      b: [{ fromMs: 0, status: 'Offline', ours: 'answering' }],
    });
  });

  it('tracks a reverted rename, and a swap through a temporary name', () => {
    const gone = (name: string, fromMs: number) => lane(memberLane(name), fromMs, null);
    const back = historyOf(
      [
        member('a', 0, 'Offline'),
        gone('a', 300),
        member('x', 300, 'Online'),
        gone('x', 600),
        member('a', 600, 'Online'),
      ],
      {
        renamings: [
          { atMs: 300, before: 'a', after: 'x' },
          { atMs: 600, before: 'x', after: 'a' },
        ],
      },
    );
    expect(back.members).toEqual({
      a: [
        { fromMs: 0, status: 'Offline', ours: 'answering' },
        { fromMs: 300, status: 'Online', ours: 'answering' },
      ],
    });
    const swapped = historyOf(
      [
        member('a', 0, 'Offline'),
        member('b', 0, 'Online'),
        gone('a', 200),
        member('x', 200, 'Offline'),
        gone('b', 300),
        member('a', 300, 'Online'),
        gone('x', 400),
        member('b', 400, 'Offline'),
      ],
      {
        renamings: [
          { atMs: 200, before: 'a', after: 'x' },
          { atMs: 300, before: 'b', after: 'a' },
          { atMs: 400, before: 'x', after: 'b' },
        ],
      },
    );
    expect(swapped.members).toEqual({
      a: [{ fromMs: 0, status: 'Online', ours: 'answering' }],
      b: [{ fromMs: 0, status: 'Offline', ours: 'answering' }],
    });
  });
});

it('intervals masked by data gaps match a naive model', async () => {
  const times = fc.uniqueArray(fc.integer({ min: -5, max: 40 }), { maxLength: 8 });
  await fc.assert(
    fc.property(times, times, (starts, edges) => {
      const stretches = starts
        .toSorted((a, b) => a - b)
        .map((fromMs, index) => ({ fromMs, word: index % 2 === 0 ? 'a' : 'b' }));
      const sorted = edges.toSorted((a, b) => a - b);
      const spots = sorted.flatMap((fromMs, index): DataGap[] =>
        index % 2 === 0 ? [{ fromMs, toMs: sorted[index + 1] ?? null, cause: 'asleep' }] : [],
      );
      const found = overlayGaps(stretches, spots, (fromMs) => ({ fromMs, word: '?' }), {
        fromMs: 0,
        toMs: 30,
      });
      for (let atMs = 0; atMs < 30; atMs += 1) {
        const dataGaps = spots.some((spot) => spot.fromMs <= atMs && atMs < (spot.toMs ?? 100));
        const word = dataGaps ? '?' : (stretches.findLast(({ fromMs }) => fromMs <= atMs)?.word ?? '?');
        expect(found.findLast(({ fromMs }) => fromMs <= atMs)?.word).toBe(word);
      }
      expect(found.every(({ word }, index) => word !== found[index - 1]?.word)).toBe(true);
    }),
  );
});
