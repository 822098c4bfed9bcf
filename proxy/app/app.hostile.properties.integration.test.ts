import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FORWARDED, hostileUrl } from '../core/routes/forward/testing/hostile-urls.ts';
import { listen, makeForwardingApp } from '../testing/app.ts';
import { exchange } from '../testing/raw-http.ts';
import { startUpstream } from '../testing/upstream.ts';

it('forwards only allowlisted requests and never fails', async () => {
  const upstream = await startUpstream({ members: 1 });
  // Advance the clock on every call to expire all caches, so that every accepted name reaches the cluster.
  let nowMs = 0;
  const app = await makeForwardingApp({ prod: upstream }, { now: () => (nowMs += 3_600_000) });
  const port = await listen(app);
  await fc.assert(
    fc.property(hostileUrl, fc.constantFrom('GET', 'HEAD', 'POST', 'PROPFIND'), async (url, method) => {
      const bytes = `${method} ${url} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
      // 503 is expected for the state of an unlisted member, because there is no server to query.
      for (const { status } of await exchange(port, bytes)) expect(status < 500 || status === 503).toBe(true);
    }),
    { numRuns: 1000 },
  );
  const asked = await upstream.asked();
  expect(asked.length).toBeGreaterThan(50);
  for (const request of asked) {
    expect(request).toMatch(/^GET /);
    expect(request.slice(4)).toMatch(FORWARDED);
  }
  await app.close();
  await upstream.close();
});
