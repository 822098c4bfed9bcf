import { expect, it } from 'vitest';
import { type Backend, sharesSessions } from './postgres-pooling.ts';

type Process = { pid: number; transactions: number };

/** What other clients do before a query: nothing, or take and release server processes. */
const TRAFFIC = [[], ['take'], ['release'], ['take', 'release'], ['release', 'take']] as const;
type Traffic = (typeof TRAFFIC)[number];

/** A pool in transaction mode. `traffic` repeats, with one entry for each query. */
function pooled(isRoundRobin: boolean, size: number, traffic: readonly Traffic[]): () => Promise<Backend> {
  let pids = 0;
  const connect = (): Process => ({ pid: (pids += 1), transactions: 0 });
  const idle = Array.from({ length: size }, connect);
  const busy: Process[] = [];
  const take = (): Process => {
    const process = (isRoundRobin ? idle.shift() : idle.pop()) ?? connect();
    process.transactions += 1;
    return process;
  };
  let queries = 0;
  return async () => {
    for (const step of traffic[queries % traffic.length] ?? [])
      if (step === 'take') busy.push(take());
      else idle.push(...busy.splice(0, 1));
    queries += 1;
    const process = take();
    idle.push(process);
    return { ...process };
  };
}

const sequencesOf = (length: number): Traffic[][] =>
  length === 0 ? [[]] : sequencesOf(length - 1).flatMap((rest) => TRAFFIC.map((each) => [each, ...rest]));

/** A dedicated session. The server runs a transaction of its own before the query with the number `refreshAt`. */
function dedicated(pid: number, refreshAt = Infinity): () => Promise<Backend> {
  let queries = 0;
  return async () => {
    queries += 1;
    return { pid, transactions: queries + Number(queries >= refreshAt) };
  };
}

it.each([
  ['round robin', true],
  ['the most recently used process', false],
])('detects a pool that uses %s, whatever other clients do', async (_policy, isRoundRobin) => {
  const missed: { size: number; traffic: Traffic[] }[] = [];
  for (const size of [1, 2, 3])
    for (const traffic of sequencesOf(5)) {
      const query = pooled(isRoundRobin, size, traffic);
      const isShared = await sharesSessions(
        () => query(),
        () => query(),
      );
      if (!isShared) missed.push({ size, traffic });
    }
  expect(missed).toEqual([]);
});

it('accepts dedicated sessions', async () => {
  expect(await sharesSessions(dedicated(1), dedicated(2))).toBe(false);
});

it('accepts dedicated sessions in which the server refreshes its caches', async () => {
  expect(await sharesSessions(dedicated(1, 2), dedicated(2, 5))).toBe(false);
});
