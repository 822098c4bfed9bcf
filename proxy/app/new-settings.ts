/** Whether new settings can be served in the place of those in use, in the same process and at the same address. */
import { isDeepStrictEqual } from 'node:util';
import type { Config } from '../config/config.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatProblem } from '../config/problems.ts';
import { formatListen } from '../config/values.ts';
import { type Result, err, ok } from '../result.ts';

/**
 * The error says what is in the way and what to do, in one sentence. Address and certificate have to be the same: browsers
 * that are here would find nobody elsewhere.
 */
export function successorOf(running: Config, read: ConfigResult): Result<Config, string> {
  if (!read.ok) return err(`the settings can't be used: ${read.problems.map(formatProblem).join('; ')}`);
  const { config: next } = read;
  if (formatListen(next.listen) !== formatListen(running.listen)) {
    return err(
      `listen is now ${formatListen(next.listen)} in the settings, but Rollcall was started with ${formatListen(running.listen)}`,
    );
  }
  if (!isDeepStrictEqual(filesOf(next), filesOf(running))) {
    return err('tls was changed in the settings since Rollcall was started');
  }
  return ok(next);
}

/** Not what is in them: a renewed certificate is presented anyway. */
const filesOf = ({ tls }: Config): string[] | null => tls && [tls.written.cert, tls.written.key];
