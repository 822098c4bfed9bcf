/** Checks one cluster's endpoints, members and certificate permissions concurrently. */

import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '#core/config/certificates.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { type LxdClient, createLxdClient } from '#core/lxd/client.ts';
import { type KnownAddresses, knownOrigins, originOf } from '#core/lxd/endpoints.ts';
import { findMember } from '#core/lxd/find-member.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { IDENTITIES_EXTENSION, fetchGrant } from '#core/lxd/read/grant.ts';
import { checkPermissions } from '#core/lxd/read/permissions.ts';
import { examineActions } from './actions.ts';
import { examineCeph } from './ceph.ts';
import {
  examineClientCertificate,
  examineClusterCertificate,
  examineMetricsCertificate,
} from './certificates.ts';
import { collect, within } from './collect.ts';
import type { DoctorContext } from './context.ts';
import { examineEndpoint } from './endpoint.ts';
import { examineExtensions } from './extensions.ts';
import { type Finding, reporterFor } from './finding.ts';
import { type Membership, asFormerMember, mayLeadToMember, presentsPin } from './former-members.ts';
import { raceForMemberList } from './member-list.ts';
import { examineEach } from './members.ts';
import { examineMetrics } from './metrics.ts';
import { evaluatePermissions } from './permissions.ts';

/**
 * `remembered` lists member addresses cached by an earlier run. They are used if no endpoint responds,
 * or if the member list is unavailable.
 */
export async function examineCluster(
  cluster: ClusterConfig,
  remembered: KnownAddresses,
  tools: DoctorContext,
): Promise<Finding[]> {
  await using client = createLxdClient(cluster);
  const parts = [examineAll(cluster, remembered, tools, client), examineCeph(cluster, tools.signal)];
  return (await Promise.all(parts)).flat();
}

/** A server that trusts the client certificate. */
type TrustingServer = { origin: string; server: ServerInfo };

type ExaminedOrigin = { origin: string; findings: Finding[] };

async function examineAll(
  cluster: ClusterConfig,
  remembered: KnownAddresses,
  tools: DoctorContext,
  client: LxdClient,
): Promise<Finding[]> {
  const { name, endpoints } = cluster;
  const reporter = reporterFor(name, name);
  const extensionsByServer = new Map<string, ReadonlySet<string>>();
  let notAfterMs = cluster.serverCertNotAfterMs;
  /** Null until the member list has been read. */
  let membership: (Membership & { via: string }) | null = null;
  const first = Promise.withResolvers<TrustingServer | null>();
  const race = raceForMemberList(client, { deadlineMs: tools.timeouts.listMs, signal: tools.signal });

  const examine = (origin: string, expected: string | null): Promise<Finding[]> => {
    const server = reporterFor([name, ...(expected === null ? [] : [expected]), origin].join(' '), name);
    const listener = {
      presented(untilMs: number) {
        notAfterMs = untilMs;
      },
      trusted(info: ServerInfo) {
        extensionsByServer.set(info.serverName, info.apiExtensions);
        first.resolve({ origin, server: info });
        if (info.clustered) race.ask(origin);
      },
    };
    return collect(server, tools.signal, (report) =>
      examineEndpoint(server, { client, origin, cluster, expected }, tools, listener, report),
    );
  };
  const examineSeveral = (origins: readonly string[]): Promise<ExaminedOrigin[]> =>
    Promise.all(origins.map(async (origin) => ({ origin, findings: await examine(origin, null) })));

  const others = knownOrigins(cluster, remembered).filter((origin) => !endpoints.includes(origin));
  const endpointFindings = examineSeveral(endpoints).then(async (findings) => {
    return extensionsByServer.size > 0 ? findings : [...findings, ...(await examineSeveral(others))];
  });
  // If no endpoint trusts the certificate, skip the cluster-wide checks.
  void endpointFindings.then(() => first.resolve(null));
  void endpointFindings.then(() => race.close());

  const clusterFindings = first.promise.then(async (trusting) => {
    if (trusting === null) return [];
    const parts = [
      examineMembers(trusting.server),
      examineRights(trusting),
      examineActions(cluster, trusting.origin, tools),
      examineMetrics(cluster, trusting.origin, tools),
    ];
    return (await Promise.all(parts)).flat();
  });

  /** Checks the members that are not configured as endpoints. */
  async function examineMembers(server: ServerInfo): Promise<Finding[]> {
    const attempt = server.clustered ? await race.result : null;
    if (attempt === null)
      return [reporter.ok('members', 'standalone server, shown as one member', { members: 1 })];
    const { origin, list } = attempt;
    if (!list.ok) {
      const remedy = 'start any members that are down: the cluster database needs a majority of its voters';
      const unread = reporter.problem(
        'members',
        `the member list cannot be read: ${list.error.message}`,
        remedy,
      );
      const examined = new Set((await endpointFindings).map((each) => each.origin));
      const rest = await examineSeveral(others.filter((each) => !examined.has(each)));
      return [unread, ...rest.flatMap(({ findings }) => findings)];
    }
    const members = list.value.value;
    const { findings: found, cutOff } = await examineEach(members, {
      endpoints,
      set: cluster.members ?? {},
      examine,
      find: (member) =>
        findMember(client, member, { via: [origin], others: () => Promise.resolve([]) }, tools),
      respondsAtEndpoint: async (member) => {
        await endpointFindings;
        return extensionsByServer.has(member);
      },
      reporter,
    });
    membership = { members, cutOff, via: origin };
    const count = members.length === 1 ? 'one member' : `${members.length} members`;
    const figures = { members: members.length };
    return [reporter.ok('members', `${count} listed`, figures), ...found];
  }

  async function examineRights({ origin, server }: TrustingServer): Promise<Finding[]> {
    const identity = {
      fingerprint: toFingerprint(new X509Certificate(cluster.clientCertPem)),
      extensions: server.apiExtensions,
    };
    const deadlineMs = tools.timeouts.listMs;
    const options = { deadlineMs, signal: tools.signal };
    const tried = await within(
      deadlineMs,
      Promise.all([
        checkPermissions(client, origin, server.apiExtensions),
        fetchGrant(client, origin, identity, options),
      ]),
    );
    if (tried === null) {
      const what = `the permissions of Rollcall's certificate could not be checked within ${deadlineMs} ms`;
      return [reporter.note('rights', what, 'try again when the cluster responds faster')];
    }
    const [rights, grant] = tried;
    const hasIdentities = server.apiExtensions.has(IDENTITIES_EXTENSION);
    const { product } = server;
    const granted = grant.ok ? grant.value.value : null;
    return evaluatePermissions(cluster, rights, granted, { product, hasIdentities });
  }

  function judge({ origin, findings }: ExaminedOrigin): Finding[] {
    if (membership === null) return findings;
    const { members, via } = membership;
    if (!endpoints.includes(origin)) {
      // Members are checked under their names, and nobody can act on the remembered address of a former one.
      const isChecked = members.some(
        ({ server_name, url }) => (cluster.members?.[server_name] ?? originOf(url)) === origin,
      );
      return presentsPin(findings) && !isChecked ? findings : [];
    }
    return presentsPin(findings) || mayLeadToMember(origin, membership, remembered, cluster.members ?? {})
      ? findings
      : findings.map((finding) => asFormerMember(finding, via, endpoints.includes(via)));
  }

  const [ofOrigins, ofCluster] = await Promise.all([endpointFindings, clusterFindings]);
  return [
    ...ofOrigins.flatMap(judge),
    ...ofCluster,
    ...examineExtensions(name, extensionsByServer),
    examineClientCertificate(cluster, tools.now()),
    ...examineMetricsCertificate(cluster, tools.now()),
    ...(notAfterMs === null ? [] : [examineClusterCertificate(name, notAfterMs, tools.now())]),
  ];
}
