import { isDeepStrictEqual } from 'node:util';
import type { Config } from '../core/config/config.ts';
import type { ConfigResult } from '../core/config/parse-config.ts';
import { formatProblem } from '../core/config/problems.ts';
import { formatListen } from '../core/config/values.ts';
import { type Result, err, ok } from '../core/util/result.ts';

/**
 * Checks whether a new configuration can be applied without restarting the process. The listen address and
 * the TLS files must be unchanged, or open browsers could not reconnect.
 */
export function checkConfigChange(running: Config, read: ConfigResult): Result<Config, string> {
  if (!read.ok) return err(`the configuration is invalid: ${read.problems.map(formatProblem).join('; ')}`);
  const { config: next } = read;
  if (formatListen(next.listen) !== formatListen(running.listen)) {
    return err(
      `listen is now ${formatListen(next.listen)} in the configuration, but Rollcall was started with ${formatListen(running.listen)}`,
    );
  }
  if (!isDeepStrictEqual(tlsPathsOf(next), tlsPathsOf(running))) {
    return err('tls has changed in the configuration since Rollcall started');
  }
  return ok(next);
}

/** Only the paths matter, because a renewed certificate is reloaded automatically. */
const tlsPathsOf = ({ tls }: Config): string[] | null => tls && [tls.written.cert, tls.written.key];
