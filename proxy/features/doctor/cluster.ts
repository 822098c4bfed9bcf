/** Checks one cluster's endpoints, members and certificate permissions concurrently. */
import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '../../config/certificates.ts';
import type { ClusterConfig } from '../../config/config.ts';
import { tryRights } from '../../lxd/read/rights.ts';
import { type LxdClient, createLxdClient } from '../../lxd/client.ts';
import { findMember } from '../../lxd/find-member.ts';
import { IDENTITIES_EXTENSION, fetchGrant } from '../../lxd/read/grant.ts';
import { type ServerInfo, fetchMembers } from '../../lxd/read/roll-call.ts';
import { examineActions } from './actions.ts';
import { examineClientCertificate, examineClusterCertificate } from './certificates.ts';
import { collect, within } from './collect.ts';
import { examineEndpoint } from './endpoint.ts';
import { examineExtensions } from './extensions.ts';
import { type Finding, about } from './finding.ts';
import { examineEach } from './members.ts';
import { judgeRights } from './rights.ts';
import type { Tools } from './tools.ts';

/**
 * `remembered` lists member addresses cached by an earlier run. They are used if the member list is
 * unavailable.
 */
export async function examineCluster(
  cluster: ClusterConfig,
  remembered: readonly string[],
  tools: Tools,
): Promise<Finding[]> {
  const client = createLxdClient(cluster);
  try {
    return await examineAll(cluster, remembered, tools, client);
  } finally {
    await client.close();
  }
}

/** A server that trusts the client certificate. */
type Trusting = { origin: string; server: ServerInfo };

async function examineAll(
  cluster: ClusterConfig,
  remembered: readonly string[],
  tools: Tools,
  client: LxdClient,
): Promise<Finding[]> {
  const { name, endpoints } = cluster;
  const here = about(name, name);
  const offers = new Map<string, ReadonlySet<string>>();
  let notAfterMs = cluster.serverCertNotAfterMs;
  const first = Promise.withResolvers<Trusting | null>();

  const examine = (origin: string, expected: string | null): Promise<Finding[]> => {
    const server = about([name, ...(expected === null ? [] : [expected]), origin].join(' '), name);
    const heard = {
      presented(untilMs: number) {
        notAfterMs = untilMs;
      },
      trusted(info: ServerInfo) {
        offers.set(info.serverName, info.apiExtensions);
        first.resolve({ origin, server: info });
      },
    };
    return collect(server, tools.signal, (report) =>
      examineEndpoint(server, { client, origin, cluster, expected }, tools, heard, report),
    );
  };
  const examineSeveral = async (origins: readonly string[]): Promise<Finding[]> =>
    (await Promise.all(origins.map((origin) => examine(origin, null)))).flat();

  const others = remembered.filter((origin) => !endpoints.includes(origin));
  const named = examineSeveral(endpoints).then(async (findings) => {
    return offers.size > 0 ? findings : [...findings, ...(await examineSeveral(others))];
  });
  // If no endpoint trusts the certificate, skip the cluster-wide checks.
  void named.then(() => first.resolve(null));

  const learned = first.promise.then(async (trusting) => {
    if (trusting === null) return [];
    const parts = [
      examineMembers(trusting),
      examineRights(trusting),
      examineActions(cluster, trusting.origin, tools),
    ];
    return (await Promise.all(parts)).flat();
  });

  /** Checks the members that are not configured as endpoints. */
  async function examineMembers({ origin, server }: Trusting): Promise<Finding[]> {
    if (!server.clustered) return [here.note('members', 'this server is not in a cluster', null)];
    const list = await fetchMembers(client, origin, {
      deadlineMs: tools.waiting.listMs,
      signal: tools.signal,
    });
    if (!list.ok) {
      const remedy = 'start any members that are down: the cluster database needs a majority of its voters';
      const unread = here.problem('members', `the member list cannot be read: ${list.error.message}`, remedy);
      return [unread, ...(await examineSeveral(others.filter((each) => each !== origin)))];
    }
    const members = list.value.value;
    const found = await examineEach(members, {
      endpoints,
      set: cluster.members ?? {},
      examine,
      find: (member) =>
        findMember(client, member, { askAt: [origin], others: () => Promise.resolve([]) }, tools),
      answersAtEndpoint: async (member) => {
        await named;
        return offers.has(member);
      },
      here,
    });
    const count = members.length === 1 ? 'one member' : `${members.length} members`;
    const figures = { members: members.length };
    return [here.ok('members', `${count} on the list`, figures), ...found];
  }

  async function examineRights({ origin, server }: Trusting): Promise<Finding[]> {
    const ours = {
      fingerprint: toFingerprint(new X509Certificate(cluster.clientCertPem)),
      extensions: server.apiExtensions,
    };
    const deadlineMs = tools.waiting.listMs;
    const options = { deadlineMs, signal: tools.signal };
    const tried = await within(
      deadlineMs,
      Promise.all([
        tryRights(client, origin, server.apiExtensions),
        fetchGrant(client, origin, ours, options),
      ]),
    );
    if (tried === null) {
      const what = `the permissions of Rollcall's certificate could not be checked within ${deadlineMs} ms`;
      return [here.note('rights', what, 'try again when the cluster responds faster')];
    }
    const [rights, grant] = tried;
    const hasIdentities = server.apiExtensions.has(IDENTITIES_EXTENSION);
    const { product } = server;
    return judgeRights(name, rights, grant.ok ? grant.value.value : null, { product, hasIdentities });
  }

  const findings = [...(await named), ...(await learned)];
  return [
    ...findings,
    ...examineExtensions(name, offers),
    examineClientCertificate(cluster, tools.now()),
    ...(notAfterMs === null ? [] : [examineClusterCertificate(name, notAfterMs, tools.now())]),
  ];
}
