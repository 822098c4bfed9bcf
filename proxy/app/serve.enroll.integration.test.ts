import { expect, it } from 'vitest';
import { startService } from '../testing/service.ts';

it.each([
  ['offered to this machine', [], 200],
  ['not offered behind a reverse proxy, where anybody could ask', ['rollcall.example.org'], 404],
])('enrollment is %s', async (_, hosts, status) => {
  const { url, close } = await startService({ clusters: [], hosts, dataDir: '/nowhere' });
  try {
    expect((await fetch(`${url}/api/enrolment`)).status).toBe(status);
  } finally {
    await close();
  }
});
