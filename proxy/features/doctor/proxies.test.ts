import { expect, test } from 'vitest';
import { checkProxies } from './proxies.ts';
import { messagesOf } from './testing/installation.ts';

const proxy = (name: string, polls = false, aheadMs = 20) => ({ name, polls, aheadMs });
const judged = (...proxies: ReturnType<typeof proxy>[]) =>
  messagesOf(checkProxies('db', { proxies, isLeaseHeld: proxies.some(({ polls }) => polls) }), 'proxies');

test('names the polling proxy and all proxies that share the database', () => {
  expect(judged()).toEqual([]);
  expect(judged(proxy('a', true), proxy('b'))).toEqual(['ok db: a polls the clusters on behalf of a, b']);
});

test('trusts the lease if only a follower has registered', () => {
  expect(checkProxies('db', { proxies: [proxy('b')], isLeaseHeld: true })).toMatchObject([{ finding: 'ok' }]);
});

test('warns about clock skew and if no proxy is polling', () => {
  expect(judged(proxy('a'), proxy('b', false, -65_000))).toEqual([
    expect.stringContaining('warning db: no Rollcall process is polling the clusters (running: a, b)'),
    expect.stringContaining("warning db: b: its clock is 1 min 5 s behind the database's"),
  ]);
});
