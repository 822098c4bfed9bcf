/**
 * The handler of each command but `start` and `health`. The server does not need these modules at startup, so they are loaded
 * for a command, or when a user adds a cluster in the browser.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { check, configErrorOutput } from '../core/cli/check.ts';
import type { CommandArgs } from '../core/cli/command-line.ts';
import type { CommandName } from '../core/cli/commands.ts';
import { type HistoryCommand, history } from '../core/cli/history/history.ts';
import type { Output } from '../core/cli/output.ts';
import { passwdCommand } from '../core/cli/passwd.ts';
import { type TokenCommand, token } from '../core/cli/token.ts';
import { type UserCommand, userCommand } from '../core/cli/user.ts';
import type { Config } from '../core/config/config.ts';
import { type Files, systemFiles } from '../core/config/files.ts';
import type { ConfigResult } from '../core/config/parse-config.ts';
import { testAlerts, testDigest } from '../features/alerts/cli/alerts.ts';
import { doctorCommand } from '../features/doctor/command.ts';
import { systemLookup } from '../features/doctor/dns.ts';
import { type MaintenanceCliCommand, maintenanceCommand } from '../features/maintenance/cli/maintenance.ts';
import { enrollCommand } from '../features/setup/cli/enroll.ts';
import { unenrollCommand } from '../features/setup/cli/unenroll.ts';
import { systemFileSystem as systemPlace } from '../features/setup/enroll/system-file-system.ts';
import { restoreDataOwnership } from '../features/setup/service/data-ownership.ts';
import type { Installation } from '../features/setup/service/installation.ts';
import { type ServiceCommand, runService } from '../features/setup/service/service.ts';
import { setupCommand } from '../features/setup/wizard/setup.ts';

export { enroll } from '../features/setup/enroll/enroll.ts';
export { systemPlace };

type CommandContext = {
  given: CommandArgs;
  env: NodeJS.ProcessEnv;
  cwd: string;
  /** The directory in which the configuration file is looked for. */
  configCwd: string;
  pid: number;
  installation: Installation;
  streams: Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr'>;
  readSettings(files?: Files): ConfigResult;
  onExit(cleanUp: () => void): void;
};

type Handler = (context: CommandContext) => Output | Promise<Output>;

/** For a command that opens the data directory, where it can leave files that belong to root. */
const withData =
  (run: (settings: ConfigResult, context: CommandContext) => Output | Promise<Output>): Handler =>
  (context) => {
    const settings = context.readSettings();
    const { dataDir } = settings.ok ? settings.config : settings.partial;
    context.onExit(() => restoreDataOwnership(dataDir));
    return run(settings, context);
  };

const withConfig = (run: (config: Config, context: CommandContext) => Promise<Output>): Handler =>
  withData((settings, context) =>
    settings.ok ? run(settings.config, context) : configErrorOutput(settings),
  );

const ofUser =
  (command: UserCommand): Handler =>
  ({ given, env, cwd, streams }) =>
    userCommand(command, { given, env, cwd, stdin: streams.stdin, prompt: streams.stderr });

const ofTokens = (command: TokenCommand): Handler =>
  withConfig((config, { given }) => token(command, { config, given, now: Date.now }));

const ofMaintenance =
  (command: MaintenanceCliCommand): Handler =>
  ({ given, env, cwd, streams, readSettings }) => {
    const onProgress = (text: string): void => void streams.stderr.write(text);
    return maintenanceCommand(command, { given, env, cwd, files: systemFiles, readSettings, onProgress });
  };

const ofService =
  (command: ServiceCommand): Handler =>
  ({ installation }) =>
    runService(command, installation);

const ofHistory = (command: HistoryCommand): Handler =>
  withConfig((config, { given, pid, cwd, streams }) =>
    history(command, { config, given, pid, cwd, out: streams.stdout, progress: streams.stderr }),
  );

export const HANDLERS: Readonly<Record<Exclude<CommandName, 'start' | 'health'>, Handler>> = {
  setup: setupCommand,
  check: withData((settings) => check(settings, Date.now())),
  doctor: withData((settings, { given, cwd, pid }) =>
    doctorCommand({ given, cwd, settings, pid, now: Date.now, lookup: systemLookup }),
  ),
  enroll: ({ given, env, cwd, streams: { stdin } }) =>
    enrollCommand({ given, env, cwd, stdin, place: systemPlace, nowMs: Date.now(), pause }),
  unenroll: ({ given, env, cwd, streams: { stdin, stdout }, readSettings }) =>
    unenrollCommand({ given, env, cwd, stdin, stdout, readSettings, pause }),
  passwd: ({ streams }) => passwdCommand({ stdin: streams.stdin, prompt: streams.stderr }),
  'alerts test': (context) =>
    context.given.switches.has('digest')
      ? testDigest({ ...context, files: systemFiles })
      : withConfig((config, { given }) => testAlerts(config, given))(context),
  'user add': ofUser('user add'),
  'user list': ofUser('user list'),
  'user passwd': ofUser('user passwd'),
  'user remove': withData((_settings, context) => ofUser('user remove')(context)),
  'token create': ofTokens('token create'),
  'token list': ofTokens('token list'),
  'token revoke': ofTokens('token revoke'),
  'maintenance start': ofMaintenance('maintenance start'),
  'maintenance status': ofMaintenance('maintenance status'),
  'maintenance wait': ofMaintenance('maintenance wait'),
  'maintenance continue': ofMaintenance('maintenance continue'),
  'maintenance pause': ofMaintenance('maintenance pause'),
  'maintenance resume': ofMaintenance('maintenance resume'),
  'maintenance override': ofMaintenance('maintenance override'),
  'maintenance skip': ofMaintenance('maintenance skip'),
  'maintenance abort': ofMaintenance('maintenance abort'),
  'service install': ofService('service install'),
  'service status': ofService('service status'),
  'service remove': ofService('service remove'),
  history: ofHistory('history'),
  'history export': ofHistory('history export'),
  'history import': ofHistory('history import'),
  'history backup': ofHistory('history backup'),
  'history move': ofHistory('history move'),
  'history check': ofHistory('history check'),
};
