import type { CommandName } from '../core/cli/commands.ts';

export const isCommandOf = <Prefix extends string>(
  prefix: Prefix,
  command: CommandName,
): command is Extract<CommandName, `${Prefix}${string}`> => command.startsWith(prefix);
