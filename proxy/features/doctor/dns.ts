/** Checks that a server's host name resolves. */

import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { within } from './collect.ts';
import type { Finding, FindingReporter } from './finding.ts';

/** Resolves a host name to its addresses. Rejects with an error that has a `code`. */
export type Lookup = (host: string) => Promise<string[]>;

export const systemLookup: Lookup = async (host) =>
  (await lookup(host, { all: true })).map(({ address }) => address);

/** Returns null if `host` is an IP address. */
export async function examineDns(
  reporter: FindingReporter,
  host: string,
  find: Lookup,
  timeoutMs: number,
): Promise<Finding | null> {
  if (isIP(host) !== 0) return null;
  const remedy = `correct the host name or its DNS record (getent hosts ${host}), or use an IP address`;
  try {
    const addresses = await within(timeoutMs, find(host));
    if (addresses === null)
      return reporter.problem('dns', `no DNS response for ${host} within ${timeoutMs} ms`, remedy);
    return reporter.ok('dns', addresses.join(', '));
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error';
    return reporter.problem('dns', `${host} does not resolve (${code})`, remedy);
  }
}
