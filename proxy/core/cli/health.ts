/** `rollcall health`: a liveness check for containers and scripts. */

import type { ListenAddress } from '../config/config.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatListen, LOOPBACK } from '../config/values.ts';
import { err, ok, type Result } from '../util/result.ts';
import { EXIT, type Output, errorOutput, successOutput } from './output.ts';

const TIMEOUT_MS = 4000;

export async function healthCommand(settings: ConfigResult): Promise<Output> {
  // A running server keeps its previous configuration when the file becomes invalid.
  const { listen, tls } = settings.ok ? settings.config : settings.partial;
  if (listen.port === 0)
    return errorOutput(
      'listen: port 0 selects a random port, which cannot be checked; set a port',
      EXIT.failed,
    );
  const url = await probeHealth(listen, tls !== null);
  if (url.ok) return successOutput(`Rollcall is serving at ${url.value}\n`);
  const what = `Rollcall is not serving at ${formatListen(listen)} (${url.error})`;
  return errorOutput(`${what}; start it, or check its log`, EXIT.failed);
}

/** The address at which a client on this machine reaches the server. */
export const localAddressOf = ({ host, port }: ListenAddress): ListenAddress => ({
  // A server on :: also accepts IPv4, and many containers have no ::1.
  host: host === '0.0.0.0' || host === '::' ? LOOPBACK : host,
  port,
});

/**
 * Requests `/healthz` from a server on this machine, and returns its URL or the first error. Tries both
 * schemes, because a change to `tls` applies only after a restart.
 */
export async function probeHealth(
  listen: ListenAddress,
  prefersTls: boolean,
): Promise<Result<string, string>> {
  const address = localAddressOf(listen);
  const first = await requestHealth(address, prefersTls);
  if (first.ok) return first;
  const second = await requestHealth(address, !prefersTls);
  return second.ok ? second : first;
}

function requestHealth(address: ListenAddress, usesTls: boolean): Promise<Result<string, string>> {
  const options = {
    ...address,
    path: '/healthz',
    // This host name is always allowed.
    headers: { host: 'localhost' },
    agent: false,
    // The certificate is issued for the public name, and the request contains no secret.
    rejectUnauthorized: false,
    signal: AbortSignal.timeout(TIMEOUT_MS),
  };
  // An import would evaluate every export, and thereby load Node's WebSocket client.
  const { get } = usesTls ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');
  return new Promise((resolve) => {
    get(options, (response) => {
      const url = `${usesTls ? 'https' : 'http'}://${formatListen(address)}`;
      resolve(response.statusCode === 200 ? ok(url) : err(`HTTP ${response.statusCode}`));
      response.destroy();
    }).on('error', ({ code, message }: NodeJS.ErrnoException) => {
      resolve(err(options.signal.aborted ? 'timeout' : (code ?? message)));
    });
  });
}
