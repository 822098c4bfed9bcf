/** Messages write commands as `rollcall COMMAND`. This module adapts them to the way Rollcall was installed. */

export const PLAIN_INVOCATION = 'rollcall';

/** `user`, `token` and `service` need their subcommand, because "the rollcall user" is not a command. */
const COMMAND_NAMES = [
  'setup|start|check|doctor|enroll|unenroll|passwd|history|health|completion|help|--help|--version|COMMAND',
  'user (?:add|list|remove|passwd)',
  'token (?:create|list|revoke)',
  'service (?:install|status|remove)',
  'alerts test',
  'maintenance (?:start|status|wait|continue|pause|resume|override|skip|abort)',
].join('|');

/** The first group excludes paths and longer names, such as `tls/rollcall`. */
const COMMAND = new RegExp(String.raw`(^|[\s"'(\`])(sudo )?rollcall(?= (?:${COMMAND_NAMES})(?![\w-]))`, 'g');

/** Replaces `rollcall` in each command of `text` with `invocation`, such as `sudo rollcall` or `./rollcall.mjs`. */
export function withInvocation(text: string, invocation: string): string {
  if (invocation === PLAIN_INVOCATION) return text;
  return text.replaceAll(
    COMMAND,
    (_match, before: string, sudo: string | undefined) =>
      `${before}${invocation.startsWith('sudo ') ? '' : (sudo ?? '')}${invocation}`,
  );
}
