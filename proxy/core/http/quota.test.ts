import { expect, it } from 'vitest';
import { createQuota } from './quota.ts';

it('limits each address separately', () => {
  const quota = createQuota(2);
  const [give] = [quota.acquire('10.0.0.1'), quota.acquire('10.0.0.1')];
  expect([quota.isFull('10.0.0.1'), quota.isFull('10.0.0.2')]).toEqual([true, false]);
  give();
  give();
  expect(quota.isFull('10.0.0.1')).toBe(false);
  quota.acquire('10.0.0.1');
  expect(quota.isFull('10.0.0.1')).toBe(true);
});

it('counts an IPv6 /64 as one client', () => {
  const quota = createQuota(2);
  quota.acquire('2001:db8::1');
  quota.acquire('2001:db8::2');
  expect(quota.isFull('2001:db8::ffff')).toBe(true);
  expect(quota.isFull('2001:db8:0:1::1')).toBe(false);
});

it('exempts loopback addresses', () => {
  const quota = createQuota(1);
  for (const address of ['127.0.0.1', '127.0.0.2', '::1']) {
    quota.acquire(address);
    quota.acquire(address);
    expect(quota.isFull(address)).toBe(false);
  }
});
