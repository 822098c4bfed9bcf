/** Checks one server: DNS, TCP, TLS, trust and clock. A connection failure skips the later steps. */
import { addressOf } from '../../lxd/address.ts';
import type { ServerInfo } from '../../lxd/read/roll-call.ts';
import { judgeClock, judgeRoundTrip, measure } from './clock.ts';
import type { Report } from './collect.ts';
import type { Speaker } from './finding.ts';
import { examineHandshake } from './handshake.ts';
import { examineName } from './name.ts';
import { examinePort } from './port.ts';
import type { Tools } from './tools.ts';
import { type TrustQuestion, examineTrust } from './trust.ts';

export type EndpointListener = {
  /** Called when the server presents the pinned certificate, with its expiry in Unix milliseconds. */
  presented(notAfterMs: number): void;
  /** Called when the server trusts the client certificate. */
  trusted(server: ServerInfo): void;
};

export async function examineEndpoint(
  here: Speaker,
  asked: TrustQuestion,
  tools: Tools,
  heard: EndpointListener,
  report: Report,
): Promise<void> {
  const { client, origin, cluster } = asked;
  const { lookup, waiting } = tools;
  const address = addressOf(new URL(origin));
  const name = await examineName(here, address.host, lookup, waiting.nameMs);
  if (name !== null) report(name);
  if (name?.finding === 'problem') return;
  const tcp = await examinePort(here, address, waiting.tcpMs);
  report(tcp);
  if (tcp.finding !== 'ok') return;
  const notAfterMs = await examineHandshake(here, address, cluster, waiting, report);
  if (notAfterMs === null) return;
  heard.presented(notAfterMs);
  const server = await examineTrust(here, asked, tools, report);
  if (server !== null) heard.trusted(server);
  // Check the clock even if the server does not trust the certificate, because clock skew may be the cause.
  const { roundTripsMs, samples } = await measure(client, origin, tools);
  const roundTrip = judgeRoundTrip(here, roundTripsMs);
  if (roundTrip === null) return;
  report(roundTrip);
  report(judgeClock(here, samples));
}
