import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Batch, Fact, StoreFailure } from '../store.ts';
import { type Journal, createJournal } from './journal.ts';

const FULL: StoreFailure = { kind: 'disk-full', message: 'the disk is full' };

let journal: Journal;
let sent: Batch[] = [];
let respond: () => Promise<Result<void, StoreFailure>>;
const heard: string[] = [];
beforeEach(() => {
  vi.useFakeTimers();
  [sent, heard.length] = [[], 0];
  respond = async () => ok(undefined);
  journal = createJournal({
    store: {
      write(batch) {
        sent.push(batch);
        return respond();
      },
    },
    cluster: 'prod',
    run: 'run',
    onWritten: ({ atMs }) => heard.push(`written ${atMs}`),
    onFailure: ({ kind }) => heard.push(kind),
    onOverflow: () => heard.push('overflow'),
  });
});
afterEach(() => {
  journal.stop();
  vi.useRealTimers();
});

const fact = (name: string): Fact => ({ kind: 'member', name, fromMs: 1, value: name });
const factsOf = ({ facts }: Batch): string[] => facts.map(({ name }) => name);

it('writes consecutive entries in one batch within 500 ms', async () => {
  journal.add(1, { facts: [fact('a')] });
  journal.add(2, { facts: [fact('b')] });
  await vi.advanceTimersByTimeAsync(500);
  expect(sent.map((batch) => [batch.seq, batch.atMs, factsOf(batch)])).toEqual([[1, 2, ['a', 'b']]]);
});

it('writes periodic empty batches only while observations arrive', async () => {
  journal.add(1, { facts: [fact('a')] });
  await vi.advanceTimersByTimeAsync(1000);
  journal.add(5000, {});
  await vi.advanceTimersByTimeAsync(10_000);
  expect(sent.map((batch) => [batch.atMs, factsOf(batch)])).toEqual([
    [1, ['a']],
    [5000, []],
  ]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(sent).toHaveLength(2);
});

it('retries a failed batch, then writes the entries queued since', async () => {
  respond = async () => err(FULL);
  journal.add(1, { facts: [fact('a')] });
  await vi.advanceTimersByTimeAsync(3000);
  journal.add(2, { facts: [fact('b')] });
  await vi.advanceTimersByTimeAsync(3000);
  expect(sent.length).toBeGreaterThan(1);
  expect(new Set(sent.map(({ seq }) => seq))).toEqual(new Set([1]));
  respond = async () => ok(undefined);
  await vi.advanceTimersByTimeAsync(5000);
  expect(sent.at(-1)).toMatchObject({ seq: 2, atMs: 2 });
  expect(sent.flatMap((batch) => (batch.seq === 2 ? factsOf(batch) : []))).toEqual(['b']);
  expect(heard.slice(-2)).toEqual(['written 1', 'written 2']);
});

it('reports an overflow when the queue is full', async () => {
  respond = async () => err(FULL);
  journal.add(1, { facts: [fact('a')] });
  await vi.advanceTimersByTimeAsync(1000);
  journal.add(2, { facts: Array.from({ length: 60_000 }, (_, index) => fact(`${index}`)) });
  expect(heard).toEqual(['disk-full', 'overflow']);
});

it('reports an overflow and restarts the sequence if the store was replaced', async () => {
  journal.add(1, { facts: [fact('a')] });
  await vi.advanceTimersByTimeAsync(1000);
  respond = async () => err({ kind: 'forgotten', message: 'the file is another one' });
  journal.add(2, { facts: [fact('b')] });
  await vi.advanceTimersByTimeAsync(1000);
  expect(heard).toEqual(['written 1', 'forgotten', 'overflow']);
  respond = async () => ok(undefined);
  journal.add(3, { facts: [fact('all that holds')] });
  await vi.advanceTimersByTimeAsync(5000);
  expect(sent.at(-1)).toMatchObject({ seq: 1, atMs: 3 });
  expect(heard.at(-1)).toBe('written 3');
});

it('reports a slow write as busy, and continues when it completes', async () => {
  let end = (): void => {};
  respond = () =>
    new Promise((resolve) => {
      end = () => resolve(ok(undefined));
    });
  journal.add(1, { facts: [fact('a')] });
  await vi.advanceTimersByTimeAsync(20_000);
  expect(heard).toEqual(['busy']);
  expect(journal.isWriting()).toBe(true);
  end();
  await vi.advanceTimersByTimeAsync(0);
  expect(heard).toEqual(['busy', 'written 1']);
});
