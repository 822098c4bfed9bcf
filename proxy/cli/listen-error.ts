import type { ListenAddress } from '../config/config.ts';
import { formatListen } from '../config/values.ts';
import { type Output, errorOutput } from './output.ts';

const REASONS: ReadonlyMap<string, string> = new Map([
  [
    'EADDRINUSE',
    'is in use; stop the process that uses it, or choose another address with ROLLCALL_LISTEN or "listen" in rollcall.yaml',
  ],
  ['EACCES', 'is not permitted for this user; choose port 1024 or higher'],
  ['EADDRNOTAVAIL', 'is not an address of this machine; use a local address, such as 127.0.0.1'],
  ['ENOTFOUND', 'does not resolve; correct the host name, or use 127.0.0.1'],
  ['EAI_AGAIN', 'could not be resolved; use an IP address, such as 127.0.0.1'],
]);

/** Returns the error output for a known listen failure, or null for any other error. */
export function listenErrorOutput(error: unknown, listen: ListenAddress): Output | null {
  const code = error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
  const reason = REASONS.get(code);
  return reason === undefined ? null : errorOutput(`listen: ${formatListen(listen)} ${reason}`);
}
