import { expect, it } from 'vitest';
import { sendHostileRequests } from '../testing/hostile-run.ts';

const CASES = 6000;
/** Differs from the seed in app.hostile.fuzz.integration.test.ts. */
const SEED = 2;

it('fuzzed requests neither bypass the allowlist nor leak secrets', { tags: 'slow' }, async () => {
  const { asked, statuses } = await sendHostileRequests(CASES, SEED);
  for (const path of [
    '/1.0',
    '/1.0/cluster',
    '/1.0/cluster/members/*',
    '/1.0/cluster/members/*/state',
    '/1.0/operations*',
  ])
    expect([path, (asked.get(path) ?? 0) > 20]).toEqual([path, true]);
  for (const status of ['101', '200', '400', '404', '405', '421', '431'])
    expect([status, (statuses.get(status) ?? 0) > 10]).toEqual([status, true]);
});
