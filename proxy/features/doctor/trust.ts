/** Checks that a server trusts the client certificate and is the expected member. */

import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '#core/config/certificates.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type ServerInfo, fetchServer } from '#core/lxd/read/cluster.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { ReportFinding } from './collect.ts';
import type { DoctorContext } from './context.ts';
import type { FindingReporter } from './finding.ts';

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;

/** `expected` is the name of the member that should be at `origin`, or null for any member. */
export type TrustCheckTarget = {
  client: LxdClient;
  origin: string;
  cluster: ClusterConfig;
  expected: string | null;
};

/** Returns null if the request fails or the server does not trust the certificate. */
export async function examineTrust(
  reporter: FindingReporter,
  { client, origin, cluster, expected }: TrustCheckTarget,
  { signal, timeouts }: Pick<DoctorContext, 'signal' | 'timeouts'>,
  report: ReportFinding,
): Promise<ServerInfo | null> {
  const server = await fetchServer(client, origin, { deadlineMs: timeouts.responseMs, signal });
  if (!server.ok) {
    const { kind, message } = server.error;
    if (kind === 'untrusted') {
      const fingerprint = toFingerprint(new X509Certificate(cluster.clientCertPem));
      report(
        reporter.problem(
          'trust',
          `the server does not trust Rollcall's certificate (${fingerprint})`,
          trustRemedy(cluster),
        ),
      );
    } else if (kind === 'timeout') {
      report(reporter.problem('trust', `no response after the TLS handshake: ${message}`, HUNG_DAEMON));
    } else {
      report(reporter.problem('trust', message, NO_DAEMON));
    }
    return null;
  }
  const { product, version, serverName } = server.value.value;
  report(reporter.ok('trust', `trusts Rollcall: ${serverName}, ${PRODUCTS[product]} ${version}`));
  if (expected !== null && serverName !== expected) {
    const remedy = `check which member has this address: lxc or incus cluster list, core.https_address on both. If it was renamed, restart its daemon`;
    report(reporter.problem('identity', `${serverName} responds at the address of ${expected}`, remedy));
  }
  return server.value.value;
}

const HUNG_DAEMON =
  'the daemon is hung or overloaded: check it on that machine (systemctl status, journalctl)';
const NO_DAEMON = 'check that this address reaches LXD or Incus directly, not a proxy or another service';

const trustRemedy = ({ files }: ClusterConfig): string => {
  const file = shellArg(files?.clientCert ?? 'client.crt', 'FILE');
  return (
    `add it to the trust store: lxc config trust add ${file} --name rollcall --restricted (incus config trust add-certificate), or ` +
    `${INVOCATION.command} enroll TOKEN; if the other members trust it, this one has just joined or has left the cluster`
  );
};
