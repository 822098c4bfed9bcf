/** Matches only where a shell command starts, so `sudo -u rollcall rollcall history` stays as written. */
const COMMAND_START = /(?<=^ *|[|&;] |\$\()(?:sudo )?rollcall [\w -]*/gm;

/** Applies `adapt`, from `useCommands`, to each Rollcall command in a shell script. */
export const adaptCommands = (script: string, adapt: (text: string) => string): string =>
  script.replaceAll(COMMAND_START, (command) => adapt(command));
