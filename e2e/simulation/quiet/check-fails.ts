import { once } from 'node:events';
import { createServer } from 'node:http';
import { CHECK_INTERVAL_MS } from '../check/tolerances.ts';
import type { QuietFault } from './fault.ts';

export const checkFails: QuietFault = {
  subject: 'member',
  async prepare(_sim, { member }) {
    let isFailing = false;
    const server = createServer((_request, response) => response.writeHead(isFailing ? 503 : 200).end());
    await once(server.listen({ host: '127.0.0.1', port: 0 }), 'listening');
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('the check has no port');
    const check = {
      name: 'zfs',
      url: `http://127.0.0.1:${address.port}/`,
      interval: `${CHECK_INTERVAL_MS / 1000}s`,
      member,
    };
    return {
      options: { maintenance: { checks: [check] } },
      set(isOn) {
        isFailing = isOn;
      },
      close: () => void server.close(),
    };
  },
};
