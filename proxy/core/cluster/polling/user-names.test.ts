import { expect, it, vi } from 'vitest';
import { lifecycle } from '#core/domain/testing/snapshots.ts';
import { systemClock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import { type UserNamesDeps, createUserNames } from './user-names.ts';

const FINGERPRINT = '3e'.repeat(32);

function start(result: Awaited<ReturnType<UserNamesDeps['fetch']>>) {
  const time = { nowMs: 0 };
  const fetch = vi.fn<UserNamesDeps['fetch']>(async () => result);
  const names = createUserNames({
    fetch,
    onNamed: () => {},
    clock: { ...systemClock, nowMs: () => time.nowMs },
  });
  const nameOf = async (protocol = 'tls', username = FINGERPRINT) =>
    names.withName(lifecycle(1, { requestor: { username, protocol, address: '' } })).requestorName;
  return { time, fetch, names, nameOf };
}

it('looks a fingerprint up once, without waiting, and again after its certificate has changed', async () => {
  const { fetch, names, nameOf } = start(ok('ben'));
  expect([await nameOf(), await nameOf(), await nameOf()]).toEqual([undefined, 'ben', 'ben']);
  expect(fetch).toHaveBeenCalledTimes(1);
  names.onEvent(lifecycle(1, { action: 'certificate-updated', subject: FINGERPRINT }));
  await nameOf();
  expect(fetch).toHaveBeenCalledTimes(2);
});

it.each([
  ['repeats a lookup that failed', err({ kind: 'timeout', message: '' } as const), 2],
  ['remembers that a fingerprint has no name', ok(null), 1],
])('%s', async (_name, result, lookups) => {
  const { time, fetch, nameOf } = start(result);
  expect([await nameOf(), await nameOf()]).toEqual([undefined, undefined]);
  expect(fetch).toHaveBeenCalledTimes(1);
  time.nowMs = 61_000;
  await nameOf();
  expect(fetch).toHaveBeenCalledTimes(lookups);
});

it('looks up neither a member nor a user who has a name', async () => {
  const { fetch, nameOf } = start(ok('ben'));
  await Promise.all([nameOf('cluster'), nameOf('oidc', 'ana@example.org')]);
  expect(fetch).not.toHaveBeenCalled();
});

it('looks up the UUID of a bearer identity, and reports the lookup until it ends', async () => {
  const { names } = start(ok('terraform'));
  const requestor = { username: '810b064c-38f2-4a2f-981a-550e032d1838', protocol: 'bearer', address: '' };
  const event = lifecycle(1, { requestor });
  names.withName(event);
  expect(names.isPending(event)).toBe(true);
  await expect.poll(() => names.isPending(event)).toBe(false);
  expect(names.withName(event).requestorName).toBe('terraform');
});
