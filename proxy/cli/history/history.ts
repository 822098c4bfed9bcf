import { existsSync } from 'node:fs';
import type { Writable } from 'node:stream';
import type { Config } from '../../config/config.ts';
import { historyFile, placeOf } from '../../history/place.ts';
import { placeInUse } from '../../history/place-in-use.ts';
import type { Given } from '../command-line.ts';
import { type CommandName, COMMANDS } from '../commands.ts';
import { commandHelp } from '../help.ts';
import { EXIT, type Output, noHistory } from '../output.ts';
import { backupTo } from './backup.ts';
import { examineHistory } from './check.ts';
import { exportTo } from './export.ts';
import { importFrom } from './import.ts';
import { moveTo } from './move.ts';
import { tellSize } from './size.ts';

export type HistoryCommand = Extract<CommandName, `history${string}`>;

export const isOfHistory = (command: CommandName): command is HistoryCommand => command.startsWith('history');

type Surroundings = {
  config: Config;
  given: Given;
  pid: number;
  cwd: string;
  /** Receives an export when no file is given. */
  out: Writable;
};

export async function history(
  command: HistoryCommand,
  { config, given, pid, cwd, out }: Surroundings,
): Promise<Output> {
  const { values, switches, operand: named } = given;
  if (command === 'history import') return importFrom(named ?? '', placeOf(config), config.dataDir, pid);
  if (command === 'history' && !switches.has('size')) return nothingAsked();
  // The source is always the file, even if the configuration already points to the database.
  if (command === 'history move') return moveTo(values, historyFile(config.dataDir), cwd);
  const { place } = await placeInUse(config);
  if (typeof place === 'string' && !existsSync(place)) return noHistory(place);
  switch (command) {
    case 'history':
      return tellSize(place, config.history.retention, switches.has('json'));
    case 'history export':
      return exportTo({ place, to: named, force: switches.has('force'), cluster: values.cluster, out });
    case 'history backup':
      return backupTo(named ?? '', place, switches.has('force'));
    case 'history check':
      return examineHistory(place);
  }
}

/** Prints help as a usage error, like `rollcall` without a command. */
function nothingAsked(): Output {
  const help = COMMANDS.filter(({ name }) => name === 'history').map(commandHelp);
  return { exitCode: EXIT.wrongSettings, stdout: '', stderr: help.join('') };
}
