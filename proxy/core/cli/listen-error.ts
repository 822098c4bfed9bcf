import type { ListenAddress } from '../config/config.ts';
import { formatListen } from '../config/values.ts';
import { isTemporaryListenError } from '../http/listen-address.ts';
import { EXIT, type Output, errorOutput } from './output.ts';

const REASONS: ReadonlyMap<string, string> = new Map([
  [
    'EADDRINUSE',
    'is in use; stop the process that uses it, or choose another address with ROLLCALL_LISTEN or "listen" in rollcall.yaml',
  ],
  ['EACCES', 'is not permitted for this user; choose port 1024 or higher'],
]);

/** Returns the error output for a known listen failure, or null for any other error. */
export function listenErrorOutput(error: unknown, listen: ListenAddress): Output | null {
  const code = error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
  if (isTemporaryListenError(code)) {
    // The configuration may be correct, so use an exit code after which systemd restarts the service.
    const message = `listen: ${formatListen(listen)} became unavailable during startup; start Rollcall again`;
    return { ...errorOutput(message), exitCode: EXIT.failed };
  }
  const reason = REASONS.get(code);
  return reason === undefined ? null : errorOutput(`listen: ${formatListen(listen)} ${reason}`);
}
