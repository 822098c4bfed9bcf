// Tests server failures. Doctor runs once for all of them, concurrently, because some involve timeouts.

import { createServer as createHttpServer } from 'node:http';
import { type Server, type Socket, createServer } from 'node:net';
import { beforeAll, describe, expect, test } from 'vitest';
import { startSim } from '#sim/sim.ts';
import type { Finding } from './finding.ts';
import {
  configureCluster,
  clusterLines,
  findingsAtLevel,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

/** Origins by member name. */
const at = new Map<string, string>();
/** An endpoint with a host name. */
let named: string;
let ofMembers: Finding[];
let ofEndpoints: Finding[];
beforeAll(async () => {
  [ofMembers, ofEndpoints] = await Promise.all([examineMembers(), examineEndpoints()]);
});

/** Checks one cluster in which each member has a different fault. */
async function examineMembers(): Promise<Finding[]> {
  const sim = await startSim({ members: 8, instances: 0, speed: 10 });
  const sick = await createInstallation();
  const { control, endpoints } = sim;
  for (const [index, origin] of endpoints.entries()) at.set(`node-${index + 1}`, origin);
  await configureCluster(sick, { ...sim, endpoints: endpoints.slice(0, 1) });
  await control.setClock('node-4', 300);
  await control.setClock('node-5', -300);
  await control.garbage('node-6', 'html-502');
  await control.stop('node-7');
  await control.freeze('node-8');
  const findings = await sick.examine({ tlsMs: 3000 });
  await Promise.all([sim.close(), sick.dispose()]);
  return findings;
}

const lookup = async (host: string): Promise<string[]> => {
  if (host === 'slow.example') return new Promise(() => {});
  if (host === 'localhost') return ['127.0.0.1'];
  throw Object.assign(new Error(host), { code: 'ENOTFOUND' });
};

/** Checks several clusters, each named after its kind of endpoint. */
async function examineEndpoints(): Promise<Finding[]> {
  const sim = await startSim({ members: 1, instances: 0 });
  const servers: Server[] = [];
  const accepted: Socket[] = [];
  const originOf = async (server: Server): Promise<string> => {
    servers.push(server);
    // Doctor may reset the connection.
    server.on('connection', (socket) => accepted.push(socket.on('error', () => {})));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    return `https://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  };
  named = (sim.endpoints[0] ?? '').replace('127.0.0.1', 'localhost');
  const endpoints = {
    unknown: 'https://no-such-host.invalid:8443',
    slow: 'https://slow.example:8443',
    named,
    plain: await originOf(createHttpServer((_request, response) => void response.end('hello'))),
    other: await originOf(createServer((socket) => void socket.end('220 mail.example ESMTP\r\n'))),
    deaf: await originOf(createServer()),
  };
  const misled = await createInstallation();
  await configureCluster(misled, sim);
  const clusters = Object.entries(endpoints).map(([name, origin]) => clusterLines(name, [origin]));
  await misled.write('rollcall.yaml', `clusters:\n${clusters.join('')}`);
  const findings = await misled.examine({ dnsMs: 100, tlsMs: 2000 }, lookup);
  // A server that does not read never notices that its client has left.
  for (const socket of accepted) socket.destroy();
  for (const server of servers) server.close();
  await Promise.all([misled.dispose(), sim.close()]);
  return findings;
}

describe('the member check', () => {
  const subject = (name: string): string => `prod ${name} ${at.get(name) ?? ''}`;
  const of = (name: string): Finding[] => ofMembers.filter((finding) => finding.subject === subject(name));

  test('passes for a healthy member while others fail', () => {
    expect(findingsAtLevel(of('node-2'), 'problem')).toEqual([]);
    expect(messagesOf(of('node-2'), 'trust')).toHaveLength(1);
  });

  test('reports a frozen member as a stalled TLS handshake', () => {
    expect(findingsAtLevel(of('node-8'), 'problem')).toEqual([`problem tls ${subject('node-8')}`]);
    expect(messagesOf(of('node-8'), 'tls')).toEqual([
      expect.stringContaining('TLS failed: the server accepted the connection but sent no data'),
    ]);
    expect(of('node-8').at(-1)?.remedy).toContain('hung');
  });

  test('reports a stopped member as a closed port', () => {
    expect(findingsAtLevel(of('node-7'), 'problem')).toEqual([`problem tcp ${subject('node-7')}`]);
    expect(messagesOf(of('node-7'), 'tcp')).toEqual([expect.stringContaining('the port is closed')]);
  });

  test.each([
    ['node-4', 300, 'ahead of', 300_000],
    ['node-5', -300, 'behind', -300_000],
  ])('warns that the clock of %s is off by %d s', (name, _seconds, direction, expectedMs) => {
    const clock = of(name).find(({ check }) => check === 'clock');
    expect(clock?.finding).toBe('warning');
    expect(clock?.what).toMatch(new RegExp(`^its clock is (5 min|4 min 59 s) ${direction} this machine's `));
    const { skewMs = 0, uncertaintyMs = 0 } = clock?.figures ?? {};
    expect(Math.abs(skewMs - expectedMs)).toBeLessThanOrEqual(uncertaintyMs);
  });

  test('reports a response that is not JSON', () => {
    expect(messagesOf(of('node-6'), 'trust')).toEqual([
      expect.stringMatching(/^problem prod node-6 .*HTTP 502, the body is not JSON/),
    ]);
  });
});

describe('the endpoint check', () => {
  /** Returns the messages about one cluster's endpoint. */
  const saidOf = (cluster: string): string[] =>
    messagesOf(
      ofEndpoints.filter((finding) => finding.cluster === cluster),
      ...(['dns', 'tcp', 'tls', 'pin', 'trust'] as const),
    );

  test('reports a host name that does not resolve', () => {
    expect(saidOf('unknown')).toEqual([
      'problem unknown https://no-such-host.invalid:8443: no-such-host.invalid does not resolve (ENOTFOUND)',
    ]);
  });

  test('reports a DNS timeout', () => {
    expect(saidOf('slow')).toEqual([
      expect.stringContaining('no DNS response for slow.example within 100 ms'),
    ]);
  });

  test('resolves a host name and reports findings under it', () => {
    expect(saidOf('named')).toEqual(
      expect.arrayContaining([
        `ok named ${named}: 127.0.0.1`,
        `ok named ${named}: presents the pinned certificate`,
        expect.stringMatching(/^ok named node-1 https:.*: presents the pinned certificate$/),
      ]),
    );
  });

  test.each([
    ['that speaks plain HTTP', 'plain', 'the server uses plain HTTP$'],
    ['that is another service', 'other', 'not a valid TLS response'],
    [
      'that accepts the connection but sends nothing',
      'deaf',
      'the server accepted the connection but sent no data',
    ],
  ])('reports a TLS failure for a server %s', (_what, cluster, words) => {
    expect(saidOf(cluster)).toEqual([
      expect.stringMatching(/^ok .*connects in/),
      expect.stringMatching(new RegExp(`^problem .*TLS failed: ${words}`)),
    ]);
  });
});
