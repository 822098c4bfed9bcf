/** Checks the TLS handshake and the certificate pin. */
import { performance } from 'node:perf_hooks';
import type { ClusterConfig } from '../../config/config.ts';
import type { Address } from '../../lxd/address.ts';
import { toFailure } from '../../lxd/failure.ts';
import { pinnedConnector } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { Report } from './collect.ts';
import type { Speaker } from './finding.ts';
import { formatMs } from './format-ms.ts';
import { speaksPlainHttp } from './port.ts';
import type { Waiting } from './tools.ts';

/** Returns the certificate's expiry in Unix milliseconds, or null if the handshake or the pin check fails. */
export async function examineHandshake(
  here: Speaker,
  address: Address,
  cluster: ClusterConfig,
  { tcpMs, tlsMs: timeoutMs }: Waiting,
  report: Report,
): Promise<number | null> {
  const startedMs = performance.now();
  const shaken = await shakeHands(address, cluster, timeoutMs);
  const tlsMs = performance.now() - startedMs;
  if (shaken.ok) {
    report(here.ok('tls', `TLS in ${formatMs(tlsMs)}`, { tlsMs }));
    report(here.ok('pin', 'presents the pinned certificate'));
    return shaken.value;
  }
  const { kind, message } = shaken.error;
  if (kind === 'pin-mismatch') {
    report(here.ok('tls', `TLS in ${formatMs(tlsMs)}`, { tlsMs }));
    report(here.problem('pin', message, OTHER_CERTIFICATE));
  } else if (kind === 'tls-timeout') {
    const what = `TLS failed: the server accepted the connection but sent no data for ${timeoutMs} ms`;
    report(here.problem('tls', what, FROZEN));
  } else if (await speaksPlainHttp(address, tcpMs)) {
    report(here.problem('tls', 'TLS failed: the server uses plain HTTP', PLAIN));
  } else {
    report(here.problem('tls', `TLS failed: ${message}`, OTHER_SERVICE));
  }
  return null;
}

const OTHER_CERTIFICATE =
  'compare with certificate_fingerprint in `lxc info` or `incus info` on a member: if the cluster has a new certificate, accept it with ' +
  'rollcall enroll --accept FINGERPRINT --name NAME; otherwise remove the endpoint, which belongs to another service or a former member';
const FROZEN =
  'the daemon is hung or overloaded: check it on that machine (systemctl status, journalctl), and restart it';
const PLAIN = 'connect directly to the daemon (core.https_address), not through a proxy that terminates TLS';
const OTHER_SERVICE = 'correct the port: see core.https_address on that member';

function shakeHands(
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
