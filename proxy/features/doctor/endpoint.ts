/** Checks one server: DNS, TCP, TLS, trust and clock. A connection failure skips the later steps. */

import { addressOf } from '#core/lxd/address.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { checkClock, checkRoundTrip, measure } from './clock.ts';
import type { ReportFinding } from './collect.ts';
import type { DoctorContext } from './context.ts';
import { examineDns } from './dns.ts';
import type { FindingReporter } from './finding.ts';
import { examineHandshake } from './handshake.ts';
import { examinePort } from './port.ts';
import { type TrustCheckTarget, examineTrust } from './trust.ts';

export type EndpointListener = {
  /** Called when the server presents the pinned certificate, with its expiry in Unix milliseconds. */
  presented(notAfterMs: number): void;
  /** Called when the server trusts the client certificate. */
  trusted(server: ServerInfo): void;
};

export async function examineEndpoint(
  reporter: FindingReporter,
  target: TrustCheckTarget,
  tools: DoctorContext,
  listener: EndpointListener,
  report: ReportFinding,
): Promise<void> {
  const { client, origin, cluster } = target;
  const { lookup, timeouts } = tools;
  const address = addressOf(new URL(origin));
  const name = await examineDns(reporter, address.host, lookup, timeouts.dnsMs);
  if (name !== null) report(name);
  if (name?.finding === 'problem') return;
  const tcp = await examinePort(reporter, address, timeouts.tcpMs);
  report(tcp);
  if (tcp.finding !== 'ok') return;
  const notAfterMs = await examineHandshake(reporter, address, cluster, timeouts, report);
  if (notAfterMs === null) return;
  listener.presented(notAfterMs);
  const server = await examineTrust(reporter, target, tools, report);
  if (server !== null) listener.trusted(server);
  // Check the clock even if the server does not trust the certificate, because clock skew may be the cause.
  const { roundTripsMs, samples, failure } = await measure(client, origin, tools);
  // If the first request failed too, the trust check has reported the cause.
  if (server === null && roundTripsMs.length === 0) return;
  const roundTrip = checkRoundTrip(reporter, roundTripsMs, failure);
  if (roundTrip === null) return;
  report(roundTrip);
  report(checkClock(reporter, samples));
}
