/** Formats configuration errors for pages and metrics, which more people can read than the log. */

import { UNKNOWN_OPTION } from './file-schema.ts';
import { HIDDEN, type Problem, QUOTED, formatProblem } from './problems.ts';

/** Options where a secret can end up by mistake, such as a password in place of the path of its file. */
const NEAR_SECRETS = /^(?:access|alerts|store|tls)|key|secret|pass|token|url|endpoint|cert/i;
/** Other options only show values that look like a name, a number or an address. */
const PLAIN_QUOTED = /^[^"]*(?:"[\w .:/[\]-]{0,40}"[^"]*)*$/;

export function formatPublicProblem(problem: Problem): string {
  const { where, what, remedy } = problem;
  const isNearSecrets = NEAR_SECRETS.test(problem.key);
  const hide = (text: string): string =>
    !isNearSecrets && PLAIN_QUOTED.test(text) ? text : text.replace(QUOTED, HIDDEN);
  const key = problem.key.replace(QUOTED, HIDDEN);
  return formatProblem({
    where,
    // An unquoted password with a comma in it turns into an unknown option.
    key: isNearSecrets && what === UNKNOWN_OPTION ? key.replace(/\.\w+$/, '') : key,
    what: hide(what),
    remedy,
  });
}
