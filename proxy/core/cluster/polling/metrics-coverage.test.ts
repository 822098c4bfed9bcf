import { expect, test, vi } from 'vitest';
import type { Grant } from '../../wire/grant.ts';
import { coversAllProjects } from './metrics-coverage.ts';

const RESTRICTED: Grant = { kind: 'restricted', projects: [], groups: [] };

test("accepts the daemon's series as proof for a metrics certificate, without another request", async () => {
  const isUnrestricted = vi.fn<() => Promise<boolean>>();
  expect(await coversAllProjects({ hasDaemonSeries: true, grant: RESTRICTED, isUnrestricted })).toBe(true);
  expect(isUnrestricted).not.toHaveBeenCalled();
});

test.each([
  ['identity', true],
  ['restricted', false],
] as const)(
  "with the daemon's series, a client of the kind %s covers all projects: %s",
  async (kind, expected) => {
    const grant = { ...RESTRICTED, kind };
    expect(await coversAllProjects({ hasDaemonSeries: true, grant, isUnrestricted: null })).toBe(expected);
  },
);
