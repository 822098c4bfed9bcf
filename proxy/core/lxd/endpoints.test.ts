import { describe, expect, it } from 'vitest';
import { NO_ADDRESSES, createEndpoints, originOf } from './endpoints.ts';

const at = (number: number): string => `https://10.0.0.${number}:8443`;
const nobody = new Set<string>();

describe('originOf', () => {
  it.each([
    ['https://10.0.0.1:8443', 'https://10.0.0.1:8443'],
    ['https://10.0.0.1:8443/', 'https://10.0.0.1:8443'],
    ['https://lxd.example/1.0?x=1', 'https://lxd.example'],
    ['https://[fd42::1]:8443', 'https://[fd42::1]:8443'],
    ['https://LXD.example:443', 'https://lxd.example'],
    ['https://user:secret@10.0.0.1:8443', 'https://10.0.0.1:8443'],
    ['http://10.0.0.1:8443', null],
    ['10.0.0.1:8443', null],
    ['unix:///var/lib/lxd/unix.socket', null],
    ['', null],
    ['https://0.0.0.0:8443', null],
    ['https://[::]:8443', null],
  ])('maps %j to %j', (url, origin) => {
    expect(originOf(url)).toBe(origin);
  });
});

describe('endpoint order', () => {
  it('lists configured endpoints before learned ones', () => {
    const endpoints = createEndpoints([at(2), at(1)], { saved: { ...NO_ADDRESSES, endpoints: [at(4)] } });
    endpoints.learn([at(3)]);
    expect(endpoints.order(nobody)).toEqual([at(2), at(1), at(4), at(3)]);
  });

  it('starts with the endpoint that responded last', () => {
    const endpoints = createEndpoints([at(1), at(2), at(3)]);
    endpoints.markResponding(at(3));
    endpoints.markResponding(at(2));
    expect(endpoints.order(nobody)).toEqual([at(2), at(1), at(3)]);
  });

  it('omits unreachable endpoints, even the preferred one', () => {
    const endpoints = createEndpoints([at(1), at(2), at(3)]);
    endpoints.markResponding(at(2));
    expect(endpoints.order(new Set([at(2), at(1)]))).toEqual([at(3)]);
  });

  it('includes all endpoints if all are unreachable', () => {
    const endpoints = createEndpoints([at(1), at(2)]);
    endpoints.markResponding(at(2));
    expect(endpoints.order(new Set([at(1), at(2)]))).toEqual([at(2), at(1)]);
  });

  it('deduplicates equivalent URLs', () => {
    const endpoints = createEndpoints([at(1), `${at(1)}/`], {
      saved: { ...NO_ADDRESSES, endpoints: [at(1)] },
    });
    endpoints.learn([at(1), `${at(1)}/1.0`]);
    endpoints.markResponding(at(1));
    expect(endpoints.order(nobody)).toEqual([at(1)]);
  });
});

describe('learn', () => {
  it('returns whether any endpoint was new', () => {
    const endpoints = createEndpoints([at(1)]);
    expect(endpoints.learn([at(1)])).toBe(false);
    expect(endpoints.learn([at(1), at(2)])).toBe(true);
    expect(endpoints.learn([at(2)])).toBe(false);
  });

  it('does not list configured endpoints as learned', () => {
    const endpoints = createEndpoints([at(1)], { saved: { ...NO_ADDRESSES, endpoints: [at(2)] } });
    endpoints.learn([at(1), at(3)]);
    expect(endpoints.learned()).toEqual([at(2), at(3)]);
  });

  it('ignores non-HTTPS URLs', () => {
    const endpoints = createEndpoints([at(1)], {
      saved: { ...NO_ADDRESSES, endpoints: ['http://10.0.0.9', 'nonsense'] },
    });
    expect(endpoints.learn(['http://10.0.0.2:8443', '', 'ftp://10.0.0.3'])).toBe(false);
    expect(endpoints.order(nobody)).toEqual([at(1)]);
  });

  it('stops at 4096 endpoints', () => {
    const endpoints = createEndpoints([at(1)]);
    const many = Array.from({ length: 5000 }, (_, index) => `https://member-${index}.example:8443`);
    expect(endpoints.learn(many)).toBe(true);
    expect(endpoints.learned()).toHaveLength(4096);
    expect(endpoints.learn(['https://one-more.example'])).toBe(false);
    expect(endpoints.order(nobody)).toHaveLength(4097);
  });
});

describe('originFor', () => {
  const member = (name: string, number: number) => ({ server_name: name, url: at(number) });

  it('returns the listed address unless another was discovered', () => {
    const endpoints = createEndpoints([at(1)]);
    expect(endpoints.originFor(member('a', 101))).toBe(at(101));
    endpoints.setOrigin(member('a', 101), at(1));
    expect(endpoints.originFor(member('a', 101))).toBe(at(1));
    expect(endpoints.originFor(member('renamed', 101))).toBe(at(1));
    expect(endpoints.originFor(member('a', 102))).toBe(at(102));
  });

  it('prefers a configured address to a discovered one', () => {
    const endpoints = createEndpoints([at(1)], { members: new Map([['a', at(9)]]) });
    endpoints.setOrigin(member('a', 101), at(1));
    expect(endpoints.originFor(member('a', 101))).toBe(at(9));
    expect(endpoints.order(nobody)).toContain(at(9));
  });

  it('keeps a discovered address across a restart, unless it is no longer configured', () => {
    let saved = NO_ADDRESSES;
    createEndpoints([at(1)], { onChange: (known) => void (saved = known) }).setOrigin(
      member('a', 101),
      at(1),
    );
    expect(createEndpoints([at(1)], { saved }).originFor(member('a', 101))).toBe(at(1));
    const moved = createEndpoints([at(2)], { saved });
    expect(moved.routeOf(member('a', 101))).toEqual({ via: 'none' });
    expect(moved.order(nobody)).toEqual([at(2)]);
  });

  it('tries an endpoint with several members behind it more than once', () => {
    const endpoints = createEndpoints([at(1), at(2)]);
    endpoints.setShared(at(1), true);
    expect(endpoints.order(nobody)).toEqual([at(1), at(1), at(1), at(2)]);
  });

  it('returns null for a wildcard address', () => {
    expect(createEndpoints([]).originFor({ server_name: 'a', url: 'https://[::]:8443' })).toBeNull();
  });
});
