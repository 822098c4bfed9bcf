import { expect, test, vi } from 'vitest';
import type { Grant } from '#core/wire/grant.ts';
import { coversAllProjects } from './metrics-coverage.ts';

const RESTRICTED: Grant = { kind: 'restricted', projects: [], groups: [] };

const INCUS = { product: 'incus', hasDaemonSeries: true, grant: RESTRICTED } as const;

test("accepts the daemon's series as proof for a metrics certificate on Incus, without another request", async () => {
  const isUnrestricted = vi.fn<() => Promise<boolean>>();
  expect(await coversAllProjects({ ...INCUS, isUnrestricted })).toBe(true);
  expect(isUnrestricted).not.toHaveBeenCalled();
});

test.each([
  ['lxd', true],
  ['lxd', false],
  [null, false],
] as const)("on %s, follows the trust store (%s) despite the daemon's series", async (product, expected) => {
  const isUnrestricted = (): Promise<boolean> => Promise.resolve(expected);
  expect(await coversAllProjects({ ...INCUS, product, isUnrestricted })).toBe(expected);
});

test.each<['lxd' | 'incus', Partial<Grant>, boolean]>([
  ['incus', { scriptlet: true }, true],
  ['incus', {}, false],
  ['lxd', { kind: 'identity' }, false],
])(
  "with the daemon's series on %s, a client with %o covers all projects: %s",
  async (product, differs, expected) => {
    const grant = { ...RESTRICTED, ...differs };
    expect(await coversAllProjects({ ...INCUS, product, grant, isUnrestricted: null })).toBe(expected);
  },
);
