import { expect, it } from 'vitest';
import { sendHostileRequests } from '../testing/hostile-run.ts';

/** app.hostile.fuzz.slow.test.ts sends many more requests with another seed. */
const SEED = 1;

it('fuzzed requests neither bypass the allowlist nor leak secrets', async () => {
  const { asked, statuses } = await sendHostileRequests(600, SEED);
  expect([...asked.keys()]).toEqual(
    expect.arrayContaining([
      '/1.0',
      '/1.0/cluster',
      '/1.0/cluster/members/*',
      '/1.0/cluster/members/*/state',
      '/1.0/operations*',
    ]),
  );
  expect([...statuses.keys()]).toEqual(
    expect.arrayContaining(['101', '200', '400', '404', '405', '421', '431']),
  );
});
