/** Records what a certificate can do on a cluster with the instances `default/web` and `shop/db`. */

import { Agent, request } from 'undici';
import type { Identity, TestCluster } from '../clusters/cluster.ts';

/** Returns the body unparsed. `line` is a method and a path. */
export async function send(
  cluster: TestCluster,
  { certPem, keyPem }: Identity,
  line: string,
  json?: unknown,
  endpoint: string = cluster.endpoints[0] ?? '',
): Promise<{ status: number; text: string }> {
  const [method = '', path = ''] = line.split(' ');
  const connect = { ca: cluster.serverCertPem, checkServerIdentity: () => undefined };
  const dispatcher = new Agent({ connect: { ...connect, cert: certPem, key: keyPem } });
  try {
    // A write request gets a body that no handler accepts, so an authorized client changes nothing either.
    const body = method === 'GET' ? null : JSON.stringify(json ?? 'invalid');
    const response = await request(new URL(path, endpoint), { method, dispatcher, body });
    return { status: response.statusCode, text: await response.body.text() };
  } catch (error) {
    // A socket error has no stack that leads to the test.
    throw new Error(`${line} failed at ${endpoint}.`, { cause: error });
  } finally {
    await dispatcher.close();
  }
}

const inBothProjects = (...lines: string[]): string[] =>
  lines.flatMap((line) => [
    line.replace('NAME', 'web'),
    `${line.replace('NAME', 'db')}${line.includes('?') ? '&' : '?'}project=shop`,
  ]);

export const FORBIDDEN_TO_ROLLCALL: readonly string[] = [
  ...inBothProjects(
    'POST /1.0/instances',
    'PATCH /1.0/instances/NAME',
    'DELETE /1.0/instances/missing',
    'PUT /1.0/instances/NAME/state',
    'POST /1.0/instances/NAME/exec',
    'POST /1.0/instances/NAME/console',
    'GET /1.0/instances/NAME/files?path=/',
    'GET /1.0/instances/NAME/sftp',
    'POST /1.0/instances/NAME/snapshots',
    'POST /1.0/instances/NAME/backups',
    'GET /1.0/instances/NAME/backups/missing/export',
    'POST /1.0/profiles',
    'POST /1.0/networks',
    'POST /1.0/network-acls',
    'POST /1.0/images/aliases',
    'GET /1.0/profiles',
    'GET /1.0/images',
  ),
  'PATCH /1.0',
  'POST /1.0/projects',
  'PATCH /1.0/projects/shop',
  'POST /1.0/storage-pools',
  'DELETE /1.0/storage-pools/missing',
  'POST /1.0/cluster/members',
  'POST /1.0/cluster/members/missing/state',
  'POST /1.0/cluster/groups',
  'DELETE /1.0/warnings/missing',
];

const READS: readonly string[] = [
  ...inBothProjects('GET /1.0/instances', 'GET /1.0/instances/NAME', 'GET /1.0/instances/NAME/state'),
  'GET /1.0/instances?all-projects=true',
  'GET /1.0/profiles/default?project=shop',
  'GET /1.0/profiles?project=isolated',
  'GET /1.0/images?project=isolated',
  'GET /1.0/projects',
  'GET /1.0/projects/shop',
  'GET /1.0/cluster/members',
  'GET /1.0/resources',
  'GET /1.0/storage-pools',
  'GET /1.0/warnings',
];

/**
 * Maps each request to its sorted list or status. A denial and an empty list both count as `nothing`, because
 * a scriptlet can only filter a list. Requests for `db` are forwarded by the first member to the second.
 */
export async function rightsOf(cluster: TestCluster, identity: Identity): Promise<Record<string, unknown>> {
  const rights: Record<string, unknown> = {};
  for (const line of [...READS, ...FORBIDDEN_TO_ROLLCALL]) {
    const { status, text } = await send(cluster, identity, line);
    const list: unknown = status === 200 && !line.includes('/files') ? JSON.parse(text).metadata : undefined;
    // Incus 6 reports some denied lists with status 400 or 500.
    const isDenied =
      [401, 403].includes(status) ||
      (status === 400 && line.startsWith('GET /1.0/images')) ||
      (status === 500 && /permission|restricted/i.test(text));
    if (isDenied || list === null) rights[line] = 'nothing';
    else if (!Array.isArray(list)) rights[line] = status;
    // The warnings change while the test runs.
    else if (line.endsWith('/warnings')) rights[line] = status;
    else rights[line] = list.length === 0 ? 'nothing' : list.map(String).toSorted();
  }
  const measured = new Set<string>();
  for (const endpoint of cluster.endpoints.slice(0, 2)) {
    for (const query of ['', '?project=shop']) {
      const { text } = await send(cluster, identity, `GET /1.0/metrics${query}`, undefined, endpoint);
      for (const [, name = ''] of text.matchAll(/[{,]name="(web|db)"/g)) measured.add(name);
    }
  }
  return { ...rights, 'GET /1.0/metrics': [...measured].toSorted() };
}
