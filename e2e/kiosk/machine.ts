/** Follows "Kiosk setup" in a directory that stands for the root of the screen's machine. */

import { execFile } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { exampleWith } from '../fixtures/manual-examples.ts';
import { KIOSK_DIR } from './recipe.ts';

type ShellResult = { failed: boolean; stderr: string };

export type KioskMachine = {
  /** The installed `WALL_URL`. */
  url: string;
  /** Repeats the recipe's `.crt` lines. */
  copyCertificate(): Promise<void>;
  /** Runs the unit's `ExecStartPre`. */
  prepare: (runtimeDir: string) => Promise<void>;
  /** Runs the watchdog as if the browser had no connection. A failure requests a restart. */
  watch(): Promise<ShellResult>;
};

type KioskOptions = {
  root: string;
  /** Stands for /etc/rollcall. Without it, the `.crt` lines are skipped. */
  configDir?: string;
  origin: string;
  token?: string;
};

/** Replaces the commands that would change or inspect the real machine. */
const STUBS = 'apt() { :; }; adduser() { :; }; systemctl() { :; }; ss() { :; }; sudo() { "$@"; }';

const isAboutCertificate = (line: string): boolean => line.includes('.crt');

export async function installKiosk(options: KioskOptions): Promise<KioskMachine> {
  const { root, configDir, origin, token = '' } = options;
  const read = (path: string): Promise<string> => readFile(join(root, path), 'utf8');

  function shell(script: string, variables: Record<string, string> = {}): Promise<ShellResult> {
    const relocated = script
      .replaceAll(' /usr/share/doc/rollcall/docs/kiosk', ' "$KIOSK_DIR"')
      .replaceAll(' /etc/rollcall/', ' "$CONFIG_DIR"/')
      .replaceAll(/ \/(etc|usr)\//g, ' ./$1/');
    const env = { PATH: process.env['PATH'], KIOSK_DIR, CONFIG_DIR: configDir, ...variables };
    return new Promise((resolve) => {
      execFile('sh', ['-ec', `${STUBS}\n${relocated}`], { cwd: root, env }, (error, _stdout, stderr) =>
        resolve({ failed: error !== null, stderr }),
      );
    });
  }
  async function run(lines: readonly string[]): Promise<void> {
    const { failed, stderr } = await shell(lines.join('\n'));
    if (failed) throw new Error(`The kiosk recipe failed: ${stderr}`);
  }

  for (const path of ['etc/systemd/system', 'etc/default', 'usr/local/bin'])
    await mkdir(join(root, path), { recursive: true });
  const recipe = ['docs/kiosk', 'WALL_URL'].flatMap((text) =>
    exampleWith('docs/wall.md', 'sh', text)
      .replace('https://rollcall.example.org:8484', origin)
      .replace('TOKEN', token)
      .split('\n'),
  );
  await run(recipe.filter((line) => configDir !== undefined || !isAboutCertificate(line)));

  const unit = (await read('etc/systemd/system/rollcall-wall.service')).replaceAll('\\\n', ' ');
  const [, beforeStart] = /^ExecStartPre=-?(.*)$/m.exec(unit) ?? [];
  const [, url] = /^WALL_URL=(.*)$/m.exec(await read('etc/default/rollcall-wall')) ?? [];
  if (beforeStart === undefined || url === undefined) throw new Error('ExecStartPre or WALL_URL is missing.');
  const watchdog = await read('usr/local/bin/rollcall-wall-watch');
  return {
    url,
    copyCertificate: () => run(recipe.filter(isAboutCertificate)),
    prepare: (runtimeDir) => run([beforeStart.replaceAll('%t/rollcall-wall', runtimeDir)]),
    watch: () => shell(watchdog, { WALL_URL: url, WATCH_PAUSE_S: '0' }),
  };
}
