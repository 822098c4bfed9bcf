/**
 * Removes configuration values from a server's validation error, because a rejected value can hold a secret. Only the
 * wording distinguishes such an error. Sources: shared/validate, lxd/instance/instance_utils.go, lxd/config and
 * lxd/device/config of LXD.
 */

const HIDDEN = '[hidden]';

const anyOf = (patterns: readonly RegExp[], flags = ''): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), flags);

/** "Failed start validation for device" is not listed: it reports the state of the host, such as a missing path. */
const VALIDATION_START = anyOf([
  /Invalid (?:[a-z ]{0,30}(?:config|configuration|config parameter|devices):|value|raw\.)/,
  /Invalid (?:[a-z ]{1,40} key )?(?:"[\w.-]{1,200}"|[a-z]+\.[\w.]{1,200}) value/,
  /[Cc]annot set ["'][^\s"']{1,200}["'] to /,
  /Device validation failed|Failed (?:(?:add|update) validation|validating config|validation of)/,
  /Failed (?:to set|setting) LXC config|Parse AppArmor profile/,
  /Failed getting ID map|Invalid ID map/,
]);

/** The parts of a validation error that are not values. */
const SAFE_PART = anyOf(
  [
    // An error can pass through more than once.
    /\s+|\[hidden\]/,
    // Keys, and the names of other objects.
    /(?:key:?|option|config|[Cc]annot set|validation of|for|Failed loading|(?:source|same) path) (?:"[^\s"]+"|'[^\s']+')/,
    /(?:container|device|disk|instance|network|pool|profile|project|virtual-machine|volume) "[^\s"]+"/,
    /"[^\s"]+"(?= is not supported for| requires a subkey| value\b)|key: [\w.-]+(?=\s|$)/,
    // The values that the server would accept.
    /\(not one of \[[^\]]*\]\)|between \d+ and \d+|\(and \d+ more errors\)/,
    /\(minimum \d+\w*\)|6 bytes of hex|form: <minute> <hour> <day-of-month> <month> <day-of-week>/,
    // Words. Anything with other characters may be a value without quotes.
    /(?:IPv[46]|u?int\d\d?|(?:ipv[46]|[A-Za-z]+)(?:[._/'-][A-Za-z]+)*\*?)?[.,]?(?=[\s:]|$)/,
  ],
  'y',
);
/** Go's `%q`. The closing quote of an abridged error may belong to another string. */
const QUOTED = /"(?:[^"\\…]|\\.)*"/y;
/** After these clauses, a colon introduces the next error. After any other, it introduces a value. */
const WRAPS_ERROR =
  /^(?:Failed|Cannot|Error|Unable) |(?:["'\]]|config|configuration|parameter|devices|" value)$/;
const LXC_KEY = /lxc\.[\w.]+=/y;

/** Fixed system error messages, which contain no values. C programs capitalize them, and Go does not. */
const SYSTEM_ERRORS = [
  'address already in use',
  'cannot allocate memory',
  'cannot assign requested address',
  'connection refused',
  'connection timed out',
  'context deadline exceeded',
  'device or resource busy',
  'disk quota exceeded',
  'file exists',
  'input/output error',
  'invalid argument',
  'network is unreachable',
  'no route to host',
  'no space left on device',
  'no such device',
  'no such file or directory',
  'operation not permitted',
  'operation not supported',
  'out of space',
  'permission denied',
  'read-only file system',
  'too many open files',
];
/** The server puts the output of a program in parentheses. */
const FINAL_SYSTEM_ERROR = new RegExp(`: (?:${SYSTEM_ERRORS.join('|')})(?=\\.?\\)?$)`, 'i');

function matchAt(pattern: RegExp, text: string, index: number): string {
  pattern.lastIndex = index;
  return pattern.exec(text)?.[0] ?? '';
}

/** Returns where a validation error starts in a text, or -1. */
export const rejectionStart = (text: string): number => text.search(VALIDATION_START);

/** Returns other errors unchanged. */
export function withoutRejectedValues(error: string): string {
  const start = rejectionStart(error);
  return start < 0 ? error : withoutValuesFrom(error, start);
}

const EDITS: ReadonlySet<string> = new Set(['Updating instance', 'Updating profile']);

/** A failed edit can quote a value in any wording, as when a device or a kernel module fails to load. */
export const errorOfOperation = ({ description, err }: { description: string; err: string }): string =>
  EDITS.has(description) && !VALIDATION_START.test(err)
    ? withoutValuesFrom(err, 0)
    : withoutRejectedValues(err);

function withoutValuesFrom(error: string, start: number): string {
  const kept = safeTextOf(error, start);
  const [reason = ''] = FINAL_SYSTEM_ERROR.exec(error) ?? [];
  return FINAL_SYSTEM_ERROR.test(kept) ? kept : kept + reason;
}

/** A value without quotes has no recognizable end, so the rest of the text goes with it. */
function safeTextOf(error: string, start: number): string {
  let index = start;
  let kept = error.slice(0, index);
  let clause = '';
  while (index < error.length) {
    if (error.startsWith(': ', index)) {
      kept += `${clause}: `;
      if (!WRAPS_ERROR.test(clause)) return kept + HIDDEN;
      clause = '';
      index += 2;
      continue;
    }
    const safe = matchAt(SAFE_PART, error, index);
    const part = safe || matchAt(QUOTED, error, index);
    if (part === '') return kept + clause + matchAt(LXC_KEY, error, index) + HIDDEN;
    clause += safe || HIDDEN;
    index += part.length;
  }
  return kept + clause;
}
