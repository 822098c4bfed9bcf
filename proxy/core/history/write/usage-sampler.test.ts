import { expect, test } from 'vitest';
import { createInstanceUsage } from '#core/cluster/state/instance-usage.ts';
import { instance } from '#core/domain/testing/snapshots.ts';
import { err, ok } from '#core/util/result.ts';
import { DAY_0, MINUTE, SECOND } from '../testing/batches.ts';
import { createUsageSampler } from './usage-sampler.ts';

/** The instance was sampled with 300 bytes, and read with 1900 later in the same minute. */
function setUp() {
  const times = { createdAtMs: DAY_0 - 9 * MINUTE, lastUsedAtMs: DAY_0 - 8 * MINUTE };
  let listed = [instance('wiki', 'node-1', times)];
  const usage = createInstanceUsage(
    () => listed,
    () => null,
  );
  const sampler = createUsageSampler(usage);
  const sample = (seconds: number) =>
    sampler(DAY_0 + seconds * SECOND).map(({ atMs, memoryBytes }) => [(atMs - DAY_0) / SECOND, memoryBytes]);
  const read = (seconds: number, bytes: number) => {
    const memory = { memoryTotalBytes: 2000, memoryAvailableBytes: 2000 - bytes };
    const counters = { project: 'default', name: 'wiki', cpuSeconds: 0, oomKills: 0, ...memory };
    usage.update('node-1', ok([counters]), MINUTE, DAY_0 + seconds * SECOND);
  };
  read(-40, 300);
  expect(sample(0)).toEqual([[0, 300]]);
  read(20, 1900);
  expect(sample(21)).toEqual([]);
  const change = (fields: Parameters<typeof instance>[2]) =>
    (listed = [instance('wiki', 'node-1', { ...times, ...fields })]);
  return { usage, sample, read, change, stop: () => change({ status: 'Stopped' }) };
}

test('a running instance gets one sample per minute', () => {
  const { sample } = setUp();
  expect([sample(59), sample(60), sample(61)]).toEqual([[], [[60, 1900]], []]);
});

test('the last reading of an instance that stops is stored once, in its own minute', () => {
  const { sample, stop } = setUp();
  stop();
  expect([sample(30), sample(31), sample(60)]).toEqual([[[0, 1900]], [], []]);
});

test('the last reading of a member that fails is stored in its own minute', () => {
  const { usage, sample } = setUp();
  usage.update('node-1', err({ kind: 'timeout', message: 'no response' }), MINUTE, DAY_0 + MINUTE);
  expect(sample(60)).toEqual([[0, 1900]]);
});

test('an instance does not get the reading of a deleted one with its name', () => {
  const { sample, read, change } = setUp();
  change({ createdAtMs: DAY_0 + 40 * SECOND, lastUsedAtMs: DAY_0 + 41 * SECOND });
  expect(sample(60)).toEqual([]);
  read(80, 100);
  expect(sample(120)).toEqual([[120, 100]]);
});

test.each(['createdAtMs', 'lastUsedAtMs'])('an instance keeps its reading if only %s changes', (field) => {
  const { sample, change } = setUp();
  change({ [field]: DAY_0 + 40 * SECOND });
  expect(sample(60)).toEqual([[60, 1900]]);
});
