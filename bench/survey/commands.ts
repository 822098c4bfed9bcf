/** Runs every command as a package does. A command without a harmless use below is timed with `--help`. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as z from 'zod/mini';
import { COMMANDS, type CommandName } from '#core/cli/commands.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Omission, Part, Visit } from './part.ts';
import { CHECKOUT } from './target.ts';

/** `site` is the running Rollcall's directory. `spare` has the same clusters, and neither data nor a server. */
type Place = 'site' | 'spare';
type Use = { place: Place; args?: string[]; after?: string[][] };

const PASSWORD = 'a password for the benchmark\n';
const EXPORT = 'export.jsonl';

/** `after` lists the commands that prepare this one, so that each can run alone. */
const USES: Readonly<Partial<Record<CommandName, Use>>> = {
  check: { place: 'site' },
  doctor: { place: 'site' },
  health: { place: 'site' },
  passwd: { place: 'spare' },
  'user add': { place: 'spare', args: ['ana'] },
  'user list': { place: 'spare', after: [['user', 'add', 'ana']] },
  'user passwd': { place: 'spare', args: ['ana'], after: [['user', 'add', 'ana']] },
  'user remove': {
    place: 'spare',
    args: ['ben'],
    after: [
      ['user', 'add', 'ana', '--role', 'operator'],
      ['user', 'add', 'ben'],
    ],
  },
  'token create': { place: 'site', args: ['ci'] },
  'token list': { place: 'site' },
  'token revoke': { place: 'site', args: ['old'], after: [['token', 'create', 'old']] },
  history: { place: 'site', args: ['--size'] },
  'history export': { place: 'site', args: [EXPORT] },
  'history import': { place: 'spare', args: [EXPORT] },
  'history backup': { place: 'site', args: ['backup.db'] },
  'history check': { place: 'site' },
};

const Usage = z.object({ cpuS: z.number(), peakMib: z.number() });

/** The explicit file and address keep the command away from an installed Rollcall. */
async function run(args: readonly string[], directory: string, listen: string): Promise<Visit | Omission> {
  const name = args.join(' ');
  const takesConfig = args[0] !== 'passwd' && !args.some((each) => ['--help', '--version'].includes(each));
  const program = [
    '--import',
    join(CHECKOUT, 'bench/actors/report-usage.mjs'),
    join(CHECKOUT, 'compiled/main.js'),
  ];
  const startMs = performance.now();
  const child = spawn(
    process.execPath,
    [...program, ...args, ...(takesConfig ? ['--config', 'rollcall.yaml'] : [])],
    {
      cwd: directory,
      env: { ROLLCALL_DATA: directory, ROLLCALL_LISTEN: listen },
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    },
  );
  // Most commands exit without reading their input.
  child.stdin.on('error', () => {}).end(PASSWORD);
  const outputs = child.stdio.slice(1).flatMap((each) => (each instanceof Readable ? text(each) : []));
  const [[stdout, stderr, usage = '']] = await Promise.all([Promise.all(outputs), once(child, 'close')]);
  // The doctor's exit code 1 means that it has findings.
  if (child.exitCode !== 0 && !(args[0] === 'doctor' && child.exitCode === 1))
    return {
      name,
      reason: `exit code ${child.exitCode}: ${(stderr || stdout)?.trim().slice(0, 200)}`,
      isFailure: true,
    };
  const { cpuS, peakMib } = Usage.parse(JSON.parse(usage));
  return {
    name,
    costs: { 'CPU s': cpuS, 'elapsed s': (performance.now() - startMs) / SECOND_MS, 'peak MiB': peakMib },
  };
}

export const commands: Part = {
  sortedBy: 'CPU s',
  async *visitAll({ scope, target: { rollcall, dataDir, site }, isSelected }) {
    const { host } = new URL(rollcall.url);
    const exported = join(await scope.directory(), EXPORT);
    for (const flag of ['--version', '--help'].filter(isSelected)) yield await run([flag], dataDir, host);
    for (const { name } of COMMANDS.filter((each) => isSelected(each.name))) {
      const use = USES[name];
      if (use === undefined) {
        const remark = 'help only: no harmless use is listed';
        yield { ...(await run([...name.split(' '), '--help'], dataDir, host)), remark };
        continue;
      }
      const directory = use.place === 'site' ? dataDir : await scope.directory();
      if (use.place === 'spare')
        await writeFile(join(directory, 'rollcall.yaml'), site.config, { mode: 0o600 });
      for (const args of use.after ?? []) await run(args, directory, host);
      if (name === 'history import' && !isSelected('history export'))
        await run(['history', 'export', exported], dataDir, host);
      const args = (use.args ?? []).map((each) => (each === EXPORT ? exported : each));
      yield { ...(await run([...name.split(' '), ...args], directory, host)), name };
    }
  },
};
