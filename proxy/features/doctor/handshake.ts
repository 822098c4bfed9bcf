/** Checks the TLS handshake and the certificate pin. */

import { performance } from 'node:perf_hooks';
import type { ClusterConfig } from '#core/config/config.ts';
import type { Address } from '#core/lxd/address.ts';
import { toFailure } from '#core/lxd/failure.ts';
import { pinnedConnector } from '#core/lxd/pinned-connector.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { ReportFinding } from './collect.ts';
import type { DoctorTimeouts } from './context.ts';
import type { FindingReporter } from './finding.ts';
import { formatMs } from './format-ms.ts';
import { speaksPlainHttp } from './port.ts';

/** Returns the certificate's expiry in Unix milliseconds, or null if the handshake or the pin check fails. */
export async function examineHandshake(
  reporter: FindingReporter,
  address: Address,
  cluster: ClusterConfig,
  { tcpMs, tlsMs: timeoutMs }: DoctorTimeouts,
  report: ReportFinding,
): Promise<number | null> {
  const startedMs = performance.now();
  const result = await handshake(address, cluster, timeoutMs);
  const tlsMs = performance.now() - startedMs;
  if (result.ok) {
    report(reporter.ok('tls', `TLS in ${formatMs(tlsMs)}`, { tlsMs }));
    report(reporter.ok('pin', 'presents the pinned certificate'));
    return result.value;
  }
  const { kind, message } = result.error;
  if (kind === 'pin-mismatch') {
    report(reporter.ok('tls', `TLS in ${formatMs(tlsMs)}`, { tlsMs }));
    report(reporter.problem('pin', message, OTHER_CERTIFICATE));
  } else if (kind === 'tls-timeout') {
    const what = `TLS failed: the server accepted the connection but sent no data for ${timeoutMs} ms`;
    report(reporter.problem('tls', what, FROZEN));
  } else if (await speaksPlainHttp(address, tcpMs)) {
    report(reporter.problem('tls', 'TLS failed: the server uses plain HTTP', PLAIN));
  } else {
    report(reporter.problem('tls', `TLS failed: ${message}`, OTHER_SERVICE));
  }
  return null;
}

const OTHER_CERTIFICATE =
  'compare with certificate_fingerprint in `lxc info` or `incus info` on a member: if the cluster has a new certificate, accept it with ' +
  `${INVOCATION.command} enroll --accept FINGERPRINT --name NAME; otherwise remove the endpoint, which belongs to another service or a former member`;
const FROZEN =
  'the daemon is hung or overloaded: check it on that machine (systemctl status, journalctl); to restart it without stopping instances, see docs/runbooks.md#restart-a-daemon';
const PLAIN = 'connect directly to the daemon (core.https_address), not through a proxy that terminates TLS';
const OTHER_SERVICE = 'correct the port: see core.https_address on that member';

function handshake(
  { host, port }: Address,
  identity: ClusterConfig,
  timeoutMs: number,
): Promise<Result<number, Failure>> {
  const { promise, resolve } = Promise.withResolvers<Result<number, Failure>>();
  let notAfterMs = Number.NaN;
  const connector = pinnedConnector({
    identity: () => identity,
    timeoutMs,
    onServerCertificate(presented) {
      notAfterMs = presented.notAfterMs;
    },
  });
  connector.connect({ hostname: host, port: String(port) }, (...[error]) => {
    resolve(error === null ? ok(notAfterMs) : err(toFailure(error)));
    connector.destroy();
  });
  return promise;
}
