import { expect, it } from 'vitest';
import { online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { makeApp } from '#testing/app.ts';

const NAME = 'a "b"\\c\nd';

it.each([
  ['', 'text/plain'],
  ['application/openmetrics-text;version=1.0.0,text/plain;q=0.5', 'application/openmetrics-text'],
])('responds to Accept: "%s" with %s', async (accept, type) => {
  const app = await makeApp({ snapshots: [snapshotOf({ members: [online(NAME)] })] });
  const { statusCode, headers, body } = await app.inject({ url: '/metrics', headers: { accept } });
  await app.close();
  expect([statusCode, headers['content-type']]).toEqual([200, expect.stringContaining(type)]);
  expect(body).toContain('# TYPE rollcall_member_online gauge\n');
  // Label values are escaped.
  expect(body).toContain('rollcall_member_online{cluster="prod",member="a \\"b\\"\\\\c\\nd"} 1\n');
  expect(body).toContain('rollcall_cluster_requests_total{cluster="prod",result="answered"} 3\n');
  expect(body).toMatch(/^process_resident_memory_bytes \d+$/m);
  expect(body.endsWith('# EOF\n')).toBe(type.startsWith('application'));
});
