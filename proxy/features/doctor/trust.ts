/** Checks that a server trusts the client certificate and is the expected member. */
import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '../../config/certificates.ts';
import type { ClusterConfig } from '../../config/config.ts';
import type { LxdClient } from '../../lxd/client.ts';
import { type ServerInfo, fetchServer } from '../../lxd/read/roll-call.ts';
import type { Report } from './collect.ts';
import type { Speaker } from './finding.ts';
import type { Tools } from './tools.ts';

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;

/** `expected` is the name of the member that should be at `origin`, or null for any member. */
export type TrustQuestion = {
  client: LxdClient;
  origin: string;
  cluster: ClusterConfig;
  expected: string | null;
};

/** Returns null if the request fails or the server does not trust the certificate. */
export async function examineTrust(
  here: Speaker,
  { client, origin, cluster, expected }: TrustQuestion,
  { signal, waiting }: Pick<Tools, 'signal' | 'waiting'>,
  report: Report,
): Promise<ServerInfo | null> {
  const server = await fetchServer(client, origin, { deadlineMs: waiting.answerMs, signal });
  if (!server.ok) {
    const { kind, message } = server.error;
    if (kind === 'untrusted') {
      const fingerprint = toFingerprint(new X509Certificate(cluster.clientCertPem));
      report(
        here.problem(
          'trust',
          `the server does not trust Rollcall's certificate (${fingerprint})`,
          haveTrusted(cluster),
        ),
      );
    } else if (kind === 'timeout') {
      report(here.problem('trust', `no response after the TLS handshake: ${message}`, SILENT));
    } else {
      report(here.problem('trust', message, NO_DAEMON));
    }
    return null;
  }
  const { product, version, serverName } = server.value.value;
  report(here.ok('trust', `trusts Rollcall: ${serverName}, ${PRODUCTS[product]} ${version}`));
  if (expected !== null && serverName !== expected) {
    const remedy = `check which member has this address: lxc or incus cluster list, core.https_address on both`;
    report(here.problem('identity', `${serverName} responds at the address of ${expected}`, remedy));
  }
  return server.value.value;
}

const SILENT = 'the daemon is hung or overloaded: check it on that machine (systemctl status, journalctl)';
const NO_DAEMON = 'check that this address reaches LXD or Incus directly, not a proxy or another service';

const haveTrusted = ({ files }: ClusterConfig): string => {
  const file = files?.clientCert ?? 'client.crt';
  return (
    `add it to the trust store: lxc config trust add ${file} --name rollcall --restricted (incus config trust add-certificate), or ` +
    'rollcall enroll TOKEN; if the other members trust it, this one has just joined or has left the cluster'
  );
};
