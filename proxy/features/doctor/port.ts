/** Checks that an address accepts TCP connections, and detects plain HTTP. */

import { connect } from 'node:net';
import { performance } from 'node:perf_hooks';
import { type Address, formatAddress } from '#core/lxd/address.ts';
import { ConnectionError, toFailure } from '#core/lxd/failure.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Finding, FindingReporter } from './finding.ts';
import { formatMs } from './format-ms.ts';

export async function examinePort(
  reporter: FindingReporter,
  address: Address,
  timeoutMs: number,
): Promise<Finding> {
  const startedMs = performance.now();
  const outcome = await exchange(address, null, timeoutMs);
  if (outcome.ok) {
    const connectMs = performance.now() - startedMs;
    return reporter.ok('tcp', `connects in ${formatMs(connectMs)}`, { connectMs });
  }
  const { kind, message } = outcome.error;
  switch (kind) {
    case 'refused':
      return reporter.problem(
        'tcp',
        'TCP failed: the port is closed',
        'start the daemon, or correct the port: see core.https_address on that member',
      );
    case 'unreachable':
      return reporter.problem(
        'tcp',
        `TCP failed: no route to host (${message})`,
        'correct the address, or the routes of this machine, or override the URL of the member (docs/configuration.md#separate-cluster-networks)',
      );
    case 'timeout':
      return reporter.problem(
        'tcp',
        `TCP failed: no response within ${timeoutMs} ms`,
        'check that the machine is up, and that no firewall blocks the port',
      );
    default:
      return reporter.problem(
        'tcp',
        `TCP failed: ${message}`,
        'correct the address, or check the network path',
      );
  }
}

/** Detects plain HTTP by sending an unencrypted request, which contains no credentials. */
export async function speaksPlainHttp(address: Address, timeoutMs: number): Promise<boolean> {
  const response = await exchange(
    address,
    `GET / HTTP/1.0\r\nHost: ${formatAddress(address)}\r\n\r\n`,
    timeoutMs,
  );
  return response.ok && response.value.startsWith('HTTP/');
}

/** Connects and, unless `payload` is null, sends it and returns the first chunk of the response. */
function exchange(
  { host, port }: Address,
  payload: string | null,
  timeoutMs: number,
): Promise<Result<string, Failure>> {
  const { promise, resolve } = Promise.withResolvers<Result<string, Failure>>();
  const socket = connect({ host, port });
  const end = (result: Result<string, Failure>): void => {
    clearTimeout(timer);
    resolve(result);
    socket.destroy();
  };
  const timer = setTimeout(
    () => end(err({ kind: 'timeout', message: `no response within ${timeoutMs} ms` })),
    timeoutMs,
  );
  socket.on('error', (error) => end(err(toFailure(error))));
  socket.once('connect', () => {
    if (payload === null) end(ok(''));
    else socket.write(payload);
  });
  socket.once('data', (chunk) => end(ok(chunk.toString('latin1'))));
  socket.once('end', () => end(err(toFailure(new ConnectionError('reset', 'the connection was closed')))));
  return promise;
}
