/** Checks that `publicUrl` and `listen` still lead to this host. Setup and doctor report the result. */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { hostNameOf } from '#core/config/addresses.ts';
import type { Config } from '#core/config/config.ts';
import { SELF_SIGNED } from '#core/config/options/tls.ts';
import { formatListen, isLoopback } from '#core/config/values.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { ownAddresses } from './urls.ts';

/** The level is `note` if NAT or a proxy could explain the mismatch. */
export type UrlConcern = { level: 'note' | 'warning'; what: string; remedy: string };

/** `reachable` are those of `all` that other machines may use, best first. */
export type HostAddresses = { all: readonly string[]; reachable: readonly string[] };

type UrlSettings = Pick<Config, 'listen' | 'publicUrl' | 'tls' | 'trustedProxies'>;

export const readHostAddresses = (): HostAddresses => ({
  all: Object.values(networkInterfaces()).flatMap((each = []) => each.map(({ address }) => address)),
  reachable: ownAddresses(),
});

export function covers(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) !== 0) return certificate.checkIP(host) !== undefined;
  // Browsers ignore the trailing dot of a fully qualified name.
  return [host, ...hostNameOf(host)].some((name) => certificate.checkHost(name) !== undefined);
}

const hostOf = ({ hostname }: URL): string => hostname.replaceAll(/[[\]]/g, '');
const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'https:' ? 443 : 80));

/** An IPv6 address can be written in several ways. */
function normalized(host: string): string {
  const url = URL.parse(`https://${formatListen({ host: host.replace(/%.*/, ''), port: 443 })}`);
  return url === null ? host : hostOf(url);
}

const isForeign = (host: string, { all }: HostAddresses): boolean =>
  isIP(host) !== 0 && !isLoopback(host) && !['0.0.0.0', '::', ...all].includes(normalized(host));

/** Returns null if there is no URL, or if the settings show that it belongs to a proxy or a forwarded port. */
function directUrl({ publicUrl, listen, tls, trustedProxies }: UrlSettings): URL | null {
  if (publicUrl === null || trustedProxies.length > 0) return null;
  const url = new URL(publicUrl);
  const isSameService = portOf(url) === listen.port && (url.protocol === 'https:') === (tls !== null);
  return isSameService && (!isLoopback(listen.host) || isLoopback(hostOf(url))) ? url : null;
}

export const isSelfSigned = ({ tls }: UrlSettings): boolean => tls?.written.cert === SELF_SIGNED.cert;

/**
 * Setup's certificate lists the URL's host and every address that this host had then. Behind NAT, it therefore has
 * a private address beside the public one. If the URL's address is the only one that is gone, it was this host's own.
 */
function judgeForeignAddress(
  address: string,
  settings: UrlSettings,
  host: HostAddresses,
): 'forwarded' | 'former' | 'unknown' {
  if (settings.tls === null || !isSelfSigned(settings)) return 'unknown';
  const { certificate } = settings.tls.pair;
  const isSameFamily = (other: string): boolean => isIP(other) === isIP(address);
  const isNew = host.reachable.filter(isSameFamily).map((each) => !covers(certificate, each));
  if (!isNew.includes(true)) return 'forwarded';
  const gone = (certificate.subjectAltName?.match(/(?<=IP Address:)[^,]+/g) ?? [])
    .filter((each) => isSameFamily(each) && isForeign(each, host))
    .map(normalized);
  return isNew[0] === true && gone.length === 1 && gone[0] === address ? 'former' : 'unknown';
}

/** `setup` is the command that runs setup on this configuration. */
export function checkAddress(settings: UrlSettings, host: HostAddresses, setup: string): UrlConcern | null {
  const { listen } = settings;
  const url = directUrl(settings);
  const isListenGone = isForeign(listen.host, host);
  const old = isListenGone || url === null ? normalized(listen.host) : hostOf(url);
  if (!isForeign(old, host)) return null;
  const verdict = isListenGone ? 'former' : judgeForeignAddress(old, settings, host);
  const current = host.all.includes(listen.host)
    ? listen.host
    : (host.reachable.find((each) => isIP(each) === isIP(old)) ?? host.reachable[0]);
  if (verdict === 'forwarded' || current === undefined) return null;

  const address = formatListen({ host: current, port: listen.port });
  const options = isListenGone ? [`--listen ${shellArg(address, 'ADDRESS')}`] : [];
  const movesUrl = url !== null && hostOf(url) === old;
  if (movesUrl) {
    url.host = address;
    options.push(`--public-url ${shellArg(url.href.replace(/\/$/, ''), 'URL')}`);
  }
  const effect = movesUrl && isSelfSigned(settings) ? ' with a certificate that covers it' : '';
  const remedy = `switch to ${current}${effect}: ${setup} ${options.join(' ')}`;
  if (isListenGone)
    return { level: 'warning', what: `listen has ${old}, which is not an address of this host`, remedy };
  return verdict === 'former'
    ? { level: 'warning', what: `alerts link to ${old}, which is no longer an address of this host`, remedy }
    : {
        level: 'note',
        what: `alerts link to ${old}, which is not an address of this host`,
        remedy: `unless NAT or a proxy forwards it, ${remedy}`,
      };
}

export function checkCoverage(settings: UrlSettings, setup: string): UrlConcern | null {
  const url = directUrl(settings);
  if (url === null || settings.tls === null || covers(settings.tls.pair.certificate, hostOf(url)))
    return null;
  return {
    level: 'warning',
    what: `the HTTPS certificate does not cover ${hostOf(url)}, the host in publicUrl, so browsers that connect directly reject it`,
    remedy: isSelfSigned(settings)
      ? `create one that does: ${setup}`
      : `get one that does, and run: ${setup} --tls-cert FILE --tls-key FILE`,
  };
}

/** Requests that arrive over HTTPS must have an HTTPS origin, even if `publicUrl` names another. */
export function checkScheme({ publicUrl, tls }: UrlSettings): UrlConcern | null {
  if (tls === null || !publicUrl?.startsWith('http:')) return null;
  return {
    level: 'warning',
    what: 'publicUrl uses plain HTTP, but Rollcall serves HTTPS, which accepts logins and changes only from HTTPS pages',
    remedy:
      'set publicUrl to an https:// address, and serve HTTPS in any reverse proxy; to keep HTTP, remove tls, listen on 127.0.0.1, and give the proxy an http:// upstream',
  };
}

/** `configOption` is the value of `--config`. Among several clusters, setup needs the name of any one. */
export function setupCommandFor({ clusters }: Config, configOption: string | undefined): string {
  return [
    `${INVOCATION.command} setup`,
    ...(configOption === undefined ? [] : ['--config', shellArg(configOption, 'FILE')]),
    ...(clusters.length > 1 ? ['--name', clusters[0]?.key] : []),
  ].join(' ');
}
