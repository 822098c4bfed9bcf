/** TLS with a server, and whether it is the one that the settings pin. */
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

/** Reports on `tls` and `pin`; returns when the certificate that was presented ends (ms UTC), or null if it is not the one that is pinned. */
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
    report(here.ok('pin', 'the pinned certificate'));
    return shaken.value;
  }
  const { kind, message } = shaken.error;
  if (kind === 'pin-mismatch') {
    report(here.ok('tls', `TLS in ${formatMs(tlsMs)}`, { tlsMs }));
    report(here.problem('pin', message, OTHER_CERTIFICATE));
  } else if (kind === 'tls-timeout') {
    const what = `TCP yes, TLS no: it accepts the connection, then sends nothing for ${timeoutMs} ms`;
    report(here.problem('tls', what, FROZEN));
  } else if (await speaksPlainHttp(address, tcpMs)) {
    report(here.problem('tls', 'TCP yes, TLS no: it speaks plain HTTP', PLAIN));
  } else {
    report(here.problem('tls', `TCP yes, TLS no: ${message}`, OTHER_SERVICE));
  }
  return null;
}

const OTHER_CERTIFICATE =
  'compare with certificate_fingerprint of `lxc info` or `incus info` on a member: if the cluster has a new certificate, accept it with ' +
  'rollcall enroll --accept FINGERPRINT --name NAME; if not, something else answers there, or a member that has left: take the endpoint out';
const FROZEN =
  'the daemon there is frozen or far too busy: check it on that machine (systemctl status, journalctl), and restart it';
const PLAIN =
  'give the address at which the daemon itself listens (core.https_address): a proxy that takes TLS off is in between';
const OTHER_SERVICE = 'correct the port: core.https_address on that member has it';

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
