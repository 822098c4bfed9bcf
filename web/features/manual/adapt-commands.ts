/** Matches only where a shell command starts, so `sudo -u rollcall rollcall history` stays as written. */
const COMMAND_START = /(?<=^ *|[|&;] |\$\()(sudo )?rollcall(?= (?:--)?[a-zA-Z])/gm;

/** The manual writes `rollcall`. Replaces it in a shell script with `invocation`, such as `./rollcall.mjs`. */
export const adaptCommands = (script: string, invocation: string): string =>
  script.replaceAll(COMMAND_START, (_match, sudo: string = '') =>
    invocation.startsWith('sudo ') ? invocation : sudo + invocation,
  );
