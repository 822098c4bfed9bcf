/**
 * Fuzzes the app with malicious requests over real sockets. Only allowlisted requests may reach the cluster,
 * and no response may contain a secret. A failure prints the seed that reproduces it.
 */

import { Agent, get } from 'node:http';
import { connect } from 'node:net';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { createClusterCalls } from '../core/cluster/calls.ts';
import { memberRow, online, snapshotOf } from '../core/domain/testing/snapshots.ts';
import { OPERATION_FRAME, SECRET } from '../core/lxd/redact/testing/frames.ts';
import { type HostileRequest, hostileRequest } from '../core/routes/forward/testing/hostile-requests.ts';
import { FORWARDED } from '../core/routes/forward/testing/hostile-urls.ts';
import { listen, makeApp } from './app.ts';
import { createTestClusters } from './clusters.ts';
import { remnantFinder } from './key-remnants.ts';
import { startLeakyCluster } from './leaky-cluster.ts';

const TIMEOUT_MS = 100_000;

/**
 * Returns request counts per cluster path and per status, so that callers can check that some requests got
 * through.
 */
export async function sendHostileRequests(
  cases: number,
  seed?: number,
): Promise<{ asked: ReadonlyMap<string, number>; statuses: ReadonlyMap<string, number> }> {
  const cluster = await startLeakyCluster();
  const members = memberRow(2, (name) => online(name, undefined, { url: cluster.origin }));
  const snapshot = snapshotOf({ members });
  // Advance the clock on every call to expire all caches, so that every accepted name reaches the cluster.
  let nowMs = 0;
  const now = (): number => (nowMs += 3_600_000);
  const { client, endpoints } = cluster;
  const clusters = createTestClusters([snapshot], () =>
    createClusterCalls({ client, endpoints, members: () => members }),
  );
  const app = await makeApp({ clusters, now });
  const port = await listen(app);
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  /** A round trip to the cluster. When it completes, all earlier requests have been processed. */
  const turn = () =>
    new Promise<void>((resolve, reject) => {
      get({ port, host: '127.0.0.1', path: '/1.0/cluster', agent }, (response) => {
        response.resume().on('end', resolve);
      }).on('error', reject);
    });

  const findKey = remnantFinder(cluster.clientIdentity.keyPem);
  const asSent = new RegExp(
    `^GET (\\S+) HTTP/1\\.1\r\nhost: ${new URL(cluster.origin).host}\r\nconnection: keep-alive\r\nuser-agent: Rollcall/\\S+\r\n\r\n$`,
  );
  const asked = new Map<string, number>();
  const statuses = new Map<string, number>();
  /** Scan each distinct response once, because most errors are identical and the key search is slow. */
  const heard = new Set<string>();
  let checked = 0;
  const count = (counts: Map<string, number>, what: string): void => {
    counts.set(what, (counts.get(what) ?? 0) + 1);
  };

  await fc.assert(
    fc.property(hostileRequest, async (request) => {
      const said = await send(port, request, turn, () => clusters.events('prod').publish(OPERATION_FRAME));
      expect(said).not.toContain(SECRET);
      expect(said).not.toMatch(/\.ts\b|node_modules|\bat \w+.*:\d+/);
      const undated = said.replaceAll(/^Date: .*$/gm, '');
      if (!heard.has(undated)) expect(findKey(undated)).toBeNull();
      heard.add(undated);
      if (said !== '') expect(said).toMatch(/^HTTP\/1\.1 \d{3} /);
      for (const [, status = ''] of said.matchAll(/^HTTP\/1\.1 (\d{3}) /gm)) {
        // An unlisted member causes 503, because there is no server to query.
        expect(Number(status) < 500 || ['503', '505'].includes(status)).toBe(true);
        count(statuses, status);
      }
      for (; checked < cluster.received.length; checked += 1) {
        const [, path = ''] = asSent.exec(cluster.received[checked] ?? '') ?? [cluster.received[checked]];
        expect(path).toMatch(FORWARDED);
        count(asked, path.replace(/[?].*|(?<=(?:members|groups)\/)[^/]+/, '*'));
      }
    }),
    { numRuns: cases, ...(seed === undefined ? {} : { seed }) },
  );
  agent.destroy();
  await app.close();
  await cluster.close();
  return { asked, statuses };
}

/** Resolves with all received data once the connection closes. */
function send(
  port: number,
  { bytes, ends }: HostileRequest,
  turn: () => Promise<void>,
  happen: () => void,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const socket = connect(port, '127.0.0.1', () => {
      socket.write(bytes, () => {
        if (ends) return;
        // The server may be waiting for more data or may have opened a WebSocket, so stop waiting for it.
        turn()
          .then(() => {
            happen();
            socket.end();
          })
          .catch(reject);
      });
    });
    const stuck = setTimeout(() => {
      reject(new Error('the server did not end the connection'));
      socket.destroy();
    }, TIMEOUT_MS);
    socket.on('data', (chunk: Buffer) => chunks.push(chunk));
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(stuck);
      resolve(Buffer.concat(chunks).toString('latin1'));
    });
  });
}
