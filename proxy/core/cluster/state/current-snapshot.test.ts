import { expect, it } from 'vitest';
import { NOW_MS, SECOND, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { createCurrentSnapshot } from './current-snapshot.ts';

const [one, two] = [online('node-1'), online('node-2')];
const begin = (members = [one, two]) => createCurrentSnapshot(snapshotOf({ members }));
const answered = (latencyMs: number) => ({ latencyMs, version: '6.1' });
const latencies = ({ get }: ReturnType<typeof begin>) => get().members.map(({ probe }) => probe.latencyMs);

it('always includes every probe result with its timestamp', () => {
  const current = begin();
  current.probed(one.url, answered(5), NOW_MS + 1);
  current.probed(two.url, answered(6), NOW_MS + 2);
  expect(current.get().members.map(({ probe }) => [probe.latencyMs, probe.observedAtMs])).toEqual([
    [5, NOW_MS + 1],
    [6, NOW_MS + 2],
  ]);
  expect(current.get()).toBe(current.get());
});

it("keeps the first failure's start time across consecutive probe results", () => {
  const current = begin();
  const silent = { failure: { kind: 'timeout', message: 'no answer' } } as const;
  current.probed(one.url, silent, NOW_MS + SECOND);
  current.probed(one.url, silent, NOW_MS + 3 * SECOND);
  expect(current.member(one)?.probe).toMatchObject({
    observedAtMs: NOW_MS + 3 * SECOND,
    since: { atMs: NOW_MS + SECOND },
  });
});

it('finds a member by name and URL after a list update, even with a shared URL', () => {
  const current = begin();
  expect(current.member(two)).toBe(two);
  const renamed = { ...two, server_name: 'node-x' };
  const beside = { ...online('node-3'), url: one.url };
  current.set({ ...current.get(), members: [renamed, one, beside] });
  expect([two, renamed, one, beside].map(current.member)).toEqual([undefined, renamed, one, beside]);
});

it('ignores probe results for a removed member', () => {
  const current = begin();
  current.set({ ...current.get(), members: [one] });
  current.probed(two.url, answered(5), NOW_MS);
  expect(latencies(current)).toEqual([one.probe.latencyMs]);
});
