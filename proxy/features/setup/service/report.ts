/** Describes a running service: its URLs, and the changes that it has not applied. */

import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { parseCommandLine } from '#core/cli/command-line.ts';
import { localAddressOf } from '#core/cli/health.ts';
import type { Config, ListenAddress } from '#core/config/config.ts';
import type { Environment } from '#core/config/environment.ts';
import { systemFiles } from '#core/config/files.ts';
import { type ConfigResult, parseConfig } from '#core/config/parse-config.ts';
import { formatListen, isLoopback } from '#core/config/values.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { VERSION } from '#core/util/version.ts';
import { readServiceEnvironment } from './environment.ts';
import { readOptionalFile } from './optional-file.ts';
import type { RunningService } from './status.ts';
import { CONFIG_DIR, restartNotice } from './unit.ts';
import { remoteUrls } from './urls.ts';

const HANDSHAKE_TIMEOUT_MS = 4000;

/** `fingerprint` identifies the served certificate. It is null if there is none or it could not be read. */
type Listener = { listen: ListenAddress; usesTls: boolean; fingerprint: string | null };

export async function describeService({ pid, listen, localUrl }: RunningService): Promise<string> {
  const { configured, pending } = readServiceEnvironment();
  const settings = readSettings(pid, configured);
  const usesTls = localUrl.startsWith('https:');
  const listener = { listen, usesTls, fingerprint: usesTls ? await readFingerprint(listen) : null };
  const changes = settings.ok ? [...pendingOptions(listener, settings.config), ...pending] : [];
  // The public URL may be among the changes that wait for the restart.
  const publicUrl = settings.ok && changes.length === 0 ? settings.config.publicUrl : null;
  const [url, ...others] = remoteUrls({ listen, usesTls, publicUrl });
  return [
    `Rollcall is running as a service at ${url ?? `${localUrl} (this machine only)`}\n`,
    ...others.map((other) => `Also at ${other}\n`),
    settings.ok
      ? restartNotice(changes)
      : `The configuration is invalid, so the service would not start again. For details, run ${INVOCATION.command} check\n`,
  ].join('');
}

/** Returns the configuration keys whose values the running process does not use. */
export function pendingOptions(running: Listener, { listen, tls }: Pick<Config, 'listen' | 'tls'>): string[] {
  const isSamePort = listen.port === 0 || listen.port === running.listen.port;
  const isSameTls =
    running.usesTls === (tls !== null) &&
    (running.fingerprint === null || running.fingerprint === tls?.pair.certificate.fingerprint256);
  return [
    ...(isSamePort && isSameHost(listen, running.listen) ? [] : ['listen']),
    ...(isSameTls ? [] : ['tls']),
  ];
}

function isSameHost(configured: ListenAddress, bound: ListenAddress): boolean {
  if (configured.host === 'localhost') return isLoopback(bound.host);
  // Another name can resolve to any address except a wildcard.
  if (isIP(configured.host) === 0) return localAddressOf(bound).host === bound.host;
  const [a, b] = [configured, bound].map((address) => URL.parse(`http://${formatListen(address)}`)?.hostname);
  return a === b;
}

/** Uses the options of the running process, because a unit override can add some. */
function readSettings(pid: number, env: Environment): ConfigResult {
  const args = readOptionalFile(`/proc/${pid}/cmdline`).split('\0');
  const line = parseCommandLine(args.slice(args.indexOf('start'), -1), VERSION);
  const given = line.kind === 'run' ? line.given : null;
  const flags = {
    config: given?.values.config,
    insecureListen: given?.switches.has('insecure-listen') === true,
  };
  return parseConfig({ env, flags, cwd: CONFIG_DIR, files: systemFiles, nowMs: Date.now() });
}

function readFingerprint(listen: ListenAddress): Promise<string | null> {
  return new Promise((resolve) => {
    // The certificate is only compared, and nothing is sent.
    const socket = connect({ ...localAddressOf(listen), rejectUnauthorized: false });
    const finish = (fingerprint: string | null): void => {
      resolve(fingerprint);
      socket.destroy();
    };
    socket.on('secureConnect', () => finish(socket.getPeerCertificate().fingerprint256));
    socket.on('error', () => finish(null));
    socket.setTimeout(HANDSHAKE_TIMEOUT_MS, () => finish(null));
  });
}
