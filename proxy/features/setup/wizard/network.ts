/** Plans the address, the URL and HTTPS. */

import { once } from 'node:events';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { parseHostName, parsePublicUrl, hostNameOf } from '#core/config/addresses.ts';
import type { Config, ListenAddress } from '#core/config/config.ts';
import { contentOf, saveConfigText } from '#core/config/edit-file.ts';
import { read } from '#core/config/environment.ts';
import { SELF_SIGNED } from '#core/config/options/tls.ts';
import {
  LOOPBACK,
  type Parsed,
  formatListen,
  invalid,
  isLoopback,
  parseListen,
} from '#core/config/values.ts';
import { reasonOf } from '../enroll/failure.ts';
import { readOptionalFile } from '../service/optional-file.ts';
import { ownAddresses } from '../service/urls.ts';
import { givenCertificate, planSelfSigned, usesSelfSigned } from './certificate.ts';
import type { Change } from './changes.ts';
import { findContainer } from './container.ts';
import { type Setup, configText, editConfig, readConfig } from './context.ts';
import { ask, parseAnswer } from './dialog.ts';
import { SetupError, usageError } from './error.ts';
import { restartService } from './service.ts';

type NetworkSettings = { listen?: string; publicUrl?: string; hosts?: string[]; tls?: object };

const writtenSettings = (setup: Setup): Record<string, unknown> =>
  z
    .record(z.string(), z.unknown())
    .catch({})
    .parse(contentOf(configText(setup)));

export async function planNetwork(setup: Setup): Promise<Change[]> {
  const { given, dialog } = setup;
  const written = writtenSettings(setup);
  const tls = givenCertificate(setup);
  const config = readConfig(setup, tls === null ? [] : [{ set: ['tls'], value: tls }]);
  const listen = await askListen(setup, config, 'listen' in written);
  const settings: NetworkSettings = { ...(listen && { listen: formatListen(listen) }), ...(tls && { tls }) };
  const address = listen ?? config.listen;
  const isChosen = listen !== null || (await adoptsAddress(setup, config));

  // A public URL without TLS belongs to a reverse proxy, which expects HTTP.
  const lacksHttps = config.tls === null && config.publicUrl === null && !isLoopback(address.host);
  const isSelfSigned = tls === null && (usesSelfSigned(setup) || (isChosen && lacksHttps));
  if (isSelfSigned) settings.tls = SELF_SIGNED;

  const isNewAddress = isChosen && !isLoopback(address.host) && (isSelfSigned || config.tls !== null);
  const fallback = suggestUrl(config, address);
  const question = {
    message: 'URL for browsers and for links in alerts',
    flag: '--public-url',
    parse: parsePublicUrl,
  };
  if (given.values['public-url'] !== undefined || (isNewAddress && fallback !== config.publicUrl))
    settings.publicUrl = await ask(dialog, given.values['public-url'], { ...question, fallback });

  const hosts = (given.values.hosts?.match(/[^\s,]+/g) ?? [])
    .map((host) => parseAnswer({ flag: '--hosts', parse: parseHostName }, host))
    .filter((host) => !config.hosts.includes(host));
  // The names in a certificate are allowed whatever the variable lists.
  if (hosts.length > 0 && !isSelfSigned && read(setup.env, 'ROLLCALL_HOSTS') !== undefined)
    setup.dialog.warn('--hosts: ROLLCALL_HOSTS overrides the configuration file; change or unset it');
  if (hosts.length > 0) settings.hosts = [...[written['hosts'] || []].flat().map(String), ...hosts];

  const urlHost = URL.parse(settings.publicUrl ?? config.publicUrl ?? '')?.hostname.replaceAll(/[[\]]/g, '');
  const required = [...(urlHost === undefined ? [] : [urlHost]), ...config.hosts, ...hosts];
  const optional = [...ownNames(), ...ownAddresses(), 'localhost', LOOPBACK];
  const changed = Object.entries(settings).filter(([key, value]) => !isDeepStrictEqual(written[key], value));
  const scheme = isSelfSigned || config.tls !== null ? 'HTTPS' : 'HTTP';
  return [
    ...(isSelfSigned ? planSelfSigned(setup, required, optional) : []),
    ...(changed.length === 0
      ? []
      : [changeSettings(setup, changed, `${scheme} on ${formatListen(address)}`)]),
  ];
}

/** Whether to treat the address that is already configured as if `--listen` had named it. */
async function adoptsAddress({ env, given, dialog }: Setup, config: Config): Promise<boolean> {
  const { listen, access, tls, publicUrl, trustedProxies } = config;
  const hasUrlOrProxy = publicUrl !== null || trustedProxies.length > 0;
  if (isLoopback(listen.host) || listen.port === 0 || hasUrlOrProxy) return false;
  if (tls !== null) return access === null;
  const isFromVariable = read(env, 'ROLLCALL_LISTEN') !== undefined;
  if (access !== null && !isFromVariable) return false;
  const url = URL.parse(given.values['public-url'] ?? '');
  const isDirect = url === null || (url.protocol === 'https:' && Number(url.port || 443) === listen.port);
  if (access === null && isFromVariable && isDirect) return true;
  // There may be a reverse proxy that the configuration does not mention.
  const address = formatListen(listen);
  if (await dialog.confirm(`Switch ${address} to HTTPS? Answer no if a reverse proxy connects to it.`, false))
    return true;
  dialog.warn(
    `${address} keeps HTTP, so passwords are sent unencrypted unless a reverse proxy adds HTTPS; without one, pass --listen ${address}${url === null ? '' : ' after removing publicUrl from the configuration'}`,
  );
  return false;
}

/** Returns null to keep an address that the user chose earlier. */
async function askListen(setup: Setup, config: Config, isWritten: boolean): Promise<ListenAddress | null> {
  const given = setup.given.values.listen;
  const isOverridden = read(setup.env, 'ROLLCALL_LISTEN') !== undefined;
  if (given === undefined && (isWritten || isOverridden || config.publicUrl !== null)) return null;
  const { port } = config.listen;
  const listen = await ask(setup.dialog, given, {
    message: `Address to listen on (${LOOPBACK}:${port} for this host only)`,
    flag: '--listen',
    fallback: formatListen({ host: ownAddresses()[0]?.includes(':') ? '::' : '0.0.0.0', port }),
    parse(text): Parsed<ListenAddress> {
      const parsed = parseListen(text);
      return parsed.ok && parsed.value.port === 0
        ? invalid('port 0 has no fixed URL', 'choose a port')
        : parsed;
    },
  });
  if (isOverridden && !isDeepStrictEqual(listen, config.listen)) {
    // A container with the new address does not start yet, so `exec` cannot run setup in it.
    const where =
      findContainer(setup) === null
        ? 'again'
        : 'with "run" instead of "exec", as in docs/install.md#container';
    throw usageError(
      '--listen: ROLLCALL_LISTEN overrides the configuration file',
      `change that variable, then start setup ${where}`,
    );
  }
  // A running Rollcall holds its current port.
  await checkAvailable(listen.port === port ? { ...listen, port: 0 } : listen);
  return listen;
}

async function checkAvailable(address: ListenAddress): Promise<void> {
  await using server = createServer().listen(address);
  try {
    await once(server, 'listening');
  } catch (error) {
    const what = `--listen: the address cannot be used (${reasonOf(error)})`;
    throw usageError(what, 'choose an address of this host and a free port');
  }
}

/** Prefers an IP address to the host name, which other machines may be unable to resolve. */
function suggestUrl({ publicUrl, tls, listen: old }: Config, { host, port }: ListenAddress): string {
  if (publicUrl !== null) {
    const url = new URL(publicUrl);
    if (Number(url.port || 443) === old.port) url.port = String(port);
    return url.href.replace(/\/$/, '');
  }
  const reachable = host === '0.0.0.0' || host === '::' ? (ownAddresses()[0] ?? LOOPBACK) : host;
  return new URL(`https://${formatListen({ host: tls?.pair.names[0] ?? reachable, port })}`).origin;
}

/** Only a restart shows whether the sandboxed service can use the settings, so a failure restores the old ones. */
function changeSettings(setup: Setup, settings: readonly [string, unknown][], served: string): Change {
  const keys = settings.map(([key]) => key);
  return {
    target: 'host',
    description: `Serve ${served} (sets ${keys.join(', ')})${setup.isService ? ' and restart Rollcall' : ''}`,
    isRequired: true,
    async apply() {
      // Restore the text, because the values would lose their variables.
      const old = configText(setup);
      editConfig(
        setup,
        settings.map(([key, value]) => ({ set: [key], value })),
      );
      const failure = setup.isService ? await restartService() : null;
      if (failure === null) return `Configured ${served}.`;
      const restored = saveConfigText(setup.configPath, old.trim() === '' ? '{}\n' : old);
      if (!restored.ok) throw new SetupError(restored.error);
      await restartService();
      throw new SetupError(`the change of ${keys.join(', ')} was undone, because ${failure}`);
    },
  };
}

/** The host name, its aliases in /etc/hosts, and its forms in the DNS search domains. */
function ownNames(): string[] {
  const full = hostname();
  const short = full.replace(/\..*/, '');
  const aliases = rowsOf('/etc/hosts').flatMap(([, ...names]) => (names.includes(full) ? names : []));
  const domains = rowsOf('/etc/resolv.conf').flatMap(([key, ...rest]) => (key === 'search' ? rest : []));
  return [full, short, ...aliases, ...domains.map((domain) => `${short}.${domain}`)].flatMap(hostNameOf);
}

function rowsOf(path: string): string[][] {
  return readOptionalFile(path)
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
}
