import { existsSync } from 'node:fs';
import type { Writable } from 'node:stream';
import type { Config } from '#core/config/config.ts';
import { type StoreLocation, historyFile } from '#core/history/location/location.ts';
import { clustersForConversion } from '#core/history/migration/convert.ts';
import type { LogOutput } from '#core/util/log.ts';
import { VERSION } from '#core/util/version.ts';
import { type CommandArgs, parseCommandLine } from '../command-line.ts';
import type { CommandName } from '../commands.ts';
import { withActiveHistory } from '../history-location.ts';
import { EXIT, type Output, noHistory } from '../output.ts';
import { backupTo } from './backup.ts';
import { checkHistoryCommand } from './check.ts';
import { exportTo } from './export.ts';
import { importFrom } from './import.ts';
import { moveTo } from './move.ts';
import { sizeCommand } from './size.ts';

export type HistoryCommand = Extract<CommandName, `history${string}`>;

type HistoryCommandContext = {
  config: Config;
  given: CommandArgs;
  pid: number;
  cwd: string;
  /** The stream that an export is written to if no file is given. */
  out: Writable;
  /** Shows the progress of a backup or check, if it is a terminal. */
  progress: LogOutput;
};

export async function history(command: HistoryCommand, context: HistoryCommandContext): Promise<Output> {
  const { config, given, cwd } = context;
  if (command === 'history' && !given.switches.has('size')) return usageOutput();
  // `history move` always reads from the SQLite file, even if the configuration already points to PostgreSQL.
  if (command === 'history move') return moveTo(given.values, historyFile(config.dataDir), cwd);
  // An import may fill an empty database from the configuration file, but not one of another program.
  if (command === 'history import' && config.store?.isFromEnvironment === false)
    return runOn(config.store, command, context);
  return withActiveHistory(config, (place) => runOn(place, command, context));
}

async function runOn(
  place: StoreLocation,
  command: Exclude<HistoryCommand, 'history move'>,
  { config, given: commandArgs, pid, out, progress }: HistoryCommandContext,
): Promise<Output> {
  const { values, switches, operand: named } = commandArgs;
  if (command === 'history import')
    return importFrom(named ?? '', place, config.dataDir, pid, {
      keepDamaged: switches.has('keep-damaged'),
      clusters: clustersForConversion(config.clusters),
    });
  if (typeof place === 'string' && !existsSync(place)) return noHistory(place);
  switch (command) {
    case 'history':
      return sizeCommand(place, config.history.retention, switches.has('json'));
    case 'history export':
      return exportTo({
        place,
        to: named,
        force: switches.has('force'),
        scope: { cluster: values.cluster, withTokens: switches.has('with-tokens') },
        out,
      });
    case 'history backup':
      return backupTo(named ?? '', place, config.dataDir, switches.has('force'), progress);
    case 'history check':
      return checkHistoryCommand(place, progress);
  }
}

/** Prints help as a usage error, like `rollcall` without a command. */
function usageOutput(): Output {
  const help = parseCommandLine(['help', 'history'], VERSION);
  return {
    exitCode: EXIT.wrongSettings,
    stdout: '',
    stderr: help.kind === 'print' ? help.output.stdout : '',
  };
}
