import { expect, test } from 'vitest';
import { collect, within } from './collect.ts';
import { reporterFor } from './finding.ts';

const here = reporterFor('prod');

test('returns all findings of a completed check', async () => {
  const findings = await collect(here, new AbortController().signal, async (report) => {
    report(here.ok('tcp', 'first'));
    await Promise.resolve();
    report(here.ok('tls', 'second'));
  });
  expect(findings.map(({ what }) => what)).toEqual(['first', 'second']);
});

test('keeps the findings of an aborted check and adds a timeout problem', async () => {
  const end = new AbortController();
  const late = Promise.withResolvers<void>();
  const collected = collect(here, end.signal, async (report) => {
    report(here.ok('tcp', 'in time'));
    await late.promise;
    report(here.ok('tls', 'too late'));
  });
  end.abort();
  const findings = await collected;
  late.resolve();
  await late.promise;
  expect(findings.map(({ check, finding }) => `${finding} ${check}`)).toEqual(['ok tcp', 'problem time']);
  expect(await collect(here, end.signal, () => new Promise(() => {}))).toHaveLength(1);
});

test('within returns null on timeout', async () => {
  expect(await within(1, new Promise(() => {}))).toBeNull();
  expect(await within(60_000, Promise.resolve('there'))).toBe('there');
});
