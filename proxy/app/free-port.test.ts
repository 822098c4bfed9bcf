import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { waitForFreePort } from './free-port.ts';

it('waits until a port is released', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const address = other.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  let free = false;
  const waiting = waitForFreePort({ host: '127.0.0.1', port }, 60_000).then(() => (free = true));
  await waitForFreePort({ host: '127.0.0.1', port }, 300);
  expect(free).toBe(false);
  other.close();
  await waiting;
});
