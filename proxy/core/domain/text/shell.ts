/** Quotes suggested commands so that they are safe to paste into a POSIX shell. */

/** The terminal interprets control characters before the shell sees them, so quoting cannot protect them. */
const UNTYPABLE = /[\p{Cc}\u2028\u2029]/u;
/** Arguments that need no quoting. */
const PLAIN = /^[\w@%+=:,./-]+$/;
const SINGLE_QUOTE = String.raw`'\''`;

/**
 * Quotes an argument for a POSIX shell: `node-3`, `'it'\''s'`. Returns null if it cannot be entered in a
 * terminal.
 */
export function shellQuote(text: string): string | null {
  if (UNTYPABLE.test(text) || !text.isWellFormed()) return null;
  return PLAIN.test(text) ? text : `'${text.replaceAll("'", SINGLE_QUOTE)}'`;
}

/** Quotes an argument of a command in a message. `placeholder` replaces text that cannot be entered. */
export const shellArg = (text: string, placeholder: string): string => shellQuote(text) ?? placeholder;

/** Returns null if any argument cannot be entered in a terminal. */
export function joinArgs(args: readonly string[]): string | null {
  const typed = args.map(shellQuote);
  return typed.includes(null) ? null : typed.join(' ');
}

/**
 * The client parses text before a colon as a remote, so a name with a colon is prefixed with the default
 * remote.
 */
export function commandWithName(client: string, before: readonly string[], name: string): string | null {
  if (!name.includes(':'))
    return joinArgs([client, ...before, ...(name.startsWith('-') ? ['--'] : []), name]);
  const [command, word] = [joinArgs([client, ...before]), shellQuote(name)];
  return command === null || word === null ? null : `${command} "$(${client} remote get-default)":${word}`;
}

/** Defaults to `lxc` while the product is unknown. */
export const clientOf = (product: 'lxd' | 'incus' | null): string => (product === 'incus' ? 'incus' : 'lxc');
