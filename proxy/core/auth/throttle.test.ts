import { beforeEach, describe, expect, it } from 'vitest';
import { type Throttle, createThrottle } from './throttle.ts';

let nowMs = 0;
let throttle: Throttle;
beforeEach(() => {
  nowMs = 1_000_000;
  throttle = createThrottle(() => nowMs);
});

/** Makes a failed attempt. Returns the required delay, or 0 if the attempt was admitted. */
const fail = (name = 'ana', address = '192.0.2.1'): number => {
  const admitted = throttle.admit(name, address);
  return admitted.ok ? 0 : admitted.error;
};
const succeed = (name = 'ana', address = '192.0.2.1'): boolean => {
  const admitted = throttle.admit(name, address);
  if (admitted.ok) admitted.value.succeeded();
  return admitted.ok;
};
const SECOND = 1000;
const MINUTE = 60_000;

describe('a client with failed logins', () => {
  it('waits after five failures, doubling up to 15 minutes', () => {
    for (let time = 0; time < 5; time += 1) expect(fail(`name-${time}`)).toBe(0);
    const waits: number[] = [];
    for (let time = 0; time < 14; time += 1) {
      const wait = fail(`other-${time}`);
      waits.push(wait / SECOND);
      nowMs += wait;
      expect(fail(`other-${time}`)).toBe(0);
    }
    expect(waits).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900, 900, 900]);
  });

  it('gets no extra delay when the clock is set back by days', () => {
    nowMs += 3 * 24 * 60 * MINUTE;
    for (let time = 0; time < 5; time += 1) fail();
    nowMs -= 3 * 24 * 60 * MINUTE;
    expect(fail()).toBe(SECOND);
    nowMs += SECOND;
    expect(fail()).toBe(0);
  });

  it('gets no extra delay for attempts while throttled, even correct ones', () => {
    for (let time = 0; time < 5; time += 1) fail();
    expect(succeed()).toBe(false);
    nowMs += 400;
    expect(fail()).toBe(600);
    nowMs += 600;
    expect(succeed()).toBe(true);
  });

  it('gets no more attempts in parallel than in sequence', () => {
    const tried = Array.from({ length: 100 }, () => throttle.admit('ana', '192.0.2.1'));
    expect(tried.filter(({ ok }) => ok)).toHaveLength(5);
  });

  it('has its failure count reset after an hour', () => {
    for (let time = 0; time < 5; time += 1) fail();
    nowMs += 60 * MINUTE + 1;
    for (let time = 0; time < 5; time += 1) expect(fail()).toBe(0);
  });

  it('is not charged for a withdrawn attempt', () => {
    for (let time = 0; time < 20; time += 1) {
      const admitted = throttle.admit('ana', '192.0.2.1');
      expect(admitted.ok).toBe(true);
      if (admitted.ok) admitted.value.withdrawn();
    }
  });
});

describe('an account', () => {
  it('tried from many addresses is throttled for at most 30 s', () => {
    for (let time = 0; time < 40; time += 1) {
      nowMs += fail('ana', `192.0.2.${time}`);
      fail('ana', `192.0.2.${time}`);
    }
    expect(fail('ana', '198.51.100.1')).toBe(30 * SECOND);
    expect(fail('ben', '198.51.100.1')).toBe(0);
    nowMs += 30 * SECOND;
    expect(succeed('ana', '198.51.100.1')).toBe(true);
    expect(succeed('ana', '198.51.100.1')).toBe(true);
  });

  it('has its failure count reset by a successful login', () => {
    for (let round = 0; round < 10; round += 1) {
      for (let time = 0; time < 4; time += 1) expect(fail()).toBe(0);
      expect(succeed()).toBe(true);
    }
  });

  it('of one’s own does not buy more tries of another'.replace('’', "'"), () => {
    let tried = 0;
    for (let round = 0; round < 50; round += 1) {
      if (fail('ben') === 0) tried += 1;
      succeed('mallory');
    }
    expect(tried).toBe(5);
  });
});

describe('an address', () => {
  it('is grouped by network for IPv6', () => {
    for (let time = 0; time < 5; time += 1) fail(`n${time}`, `2001:db8:1:2::${time}`);
    expect(fail('x', '2001:db8:1:2:ffff::1')).toBe(SECOND);
    expect(fail('x', '2001:db8:1:3::1')).toBe(0);
  });

  it('is evicted when too many newer ones are tracked', () => {
    for (let time = 0; time < 5; time += 1) fail(`n${time}`, '192.0.2.1');
    for (let index = 0; index < 10_000; index += 1) fail(`m${index}`, `10.0.${index >> 8}.${index & 255}`);
    expect(fail('x', '192.0.2.1')).toBe(0);
  });
});
