/** The top level of the configuration file. docs/rollcall.schema.json is generated from it. */

import { z } from 'zod';
import { MINUTE_MS } from '#core/domain/time.ts';
import { isTimeZone } from '#core/history/stored/wall-clock.ts';
import { parseCidr, parseHostName, parsePublicUrl } from '../addresses.ts';
import { quote } from '../problems.ts';
import { LISTEN_ADDRESS, type Parsed, invalid, parseListen } from '../values.ts';
import { AlertOptions } from './alerts.ts';
import { AccessOptions } from './auth.ts';
import { ClusterOptions } from './cluster.ts';
import { HistoryOptions } from './history.ts';
import { duration, listOf, optionalScalar, scalarOf } from './option.ts';
import { StoreOptions } from './store.ts';
import { TlsOptions } from './tls.ts';

const interval = duration(500, 5 * MINUTE_MS).prefault('2s');
const IntervalOptions = z.strictObject({
  rollCall: interval.describe('Interval between polls of the member list.'),
  probe: interval.describe('Interval between probes of each member.'),
});

export const RootOptions = z.strictObject({
  listen: scalarOf(parseListen, LISTEN_ADDRESS).prefault('127.0.0.1:8484').describe('Address to listen on.'),
  hosts: listOf(parseHostName, 'list a name, such as rollcall.example.org, or remove the line')
    .default([])
    .describe('Host names that browsers may use, besides IP addresses and localhost.'),
  tls: TlsOptions.optional().describe('Serves HTTPS instead of plain HTTP.'),
  publicUrl: scalarOf(parsePublicUrl).optional().describe('External URL, with an optional path.'),
  trustedProxies: listOf(parseCidr, 'list an IP address or CIDR range, such as 127.0.0.1, or remove the line')
    .default([])
    .describe('Addresses and CIDR ranges whose X-Forwarded-* headers are trusted.'),
  access: AccessOptions.optional().describe('Login methods. Without them, no login is required.'),
  alerts: AlertOptions.optional().describe('Where and when to send notifications.'),
  timeZone: scalarOf(parseTimeZone)
    .optional()
    .describe('IANA time zone of pages, notifications and reports.'),
  data: optionalScalar.describe('Data directory. Defaults to "data" in the working directory.'),
  store: StoreOptions.optional().describe('Keeps the history in PostgreSQL instead of a SQLite file.'),
  clusters: z
    .array(ClusterOptions)
    .min(1, 'add a cluster, or remove the line to run the demo')
    .optional()
    .describe('Clusters to monitor. Without any, Rollcall shows a demo.'),
  intervals: IntervalOptions.prefault({}).describe('How often Rollcall checks each cluster.'),
  history: HistoryOptions.prefault({}).describe('Limits on the age and size of the history.'),
});

/** `Intl` accepts some abbreviations, but they are ambiguous: it takes BST to mean Bangladesh. */
const ZONE_ABBREVIATION = /^(?!UTC|GMT)[a-z]{3}$/i;

function parseTimeZone(text: string): Parsed<string> {
  const remedy = 'use an IANA name such as Europe/Berlin, or UTC';
  if (!isTimeZone(text)) return invalid(`${quote(text)} is not a time zone name`, remedy);
  if (ZONE_ABBREVIATION.test(text)) return invalid(`${quote(text)} is an abbreviation`, remedy);
  return { ok: true, value: text };
}
