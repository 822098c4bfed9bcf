/** Runs the commands in docs/actions.md verbatim. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Software, run } from '../clusters/software.ts';

const MANUAL = join(import.meta.dirname, '../../docs/actions.md');
const PROGRAM = join(import.meta.dirname, '../../compiled/main.js');
const COMPILED = join(import.meta.dirname, '../../.cache/compiled');

/** Returns the shell code blocks of a section. */
export async function commandsBelow(heading: string): Promise<string[]> {
  const [, after = ''] = (await readFile(MANUAL, 'utf8')).split(`\n## ${heading}\n`);
  const [section = ''] = after.split('\n## ', 1);
  return [...section.matchAll(/```sh\n(.*?)```/gs)].map(([, commands = '']) => commands);
}

type ShellOptions = {
  dir: string;
  software: Software;
  memberDir: string;
};

const quoted = (words: readonly string[]): string =>
  words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ');

/**
 * Creates a shell in which `rollcall`, `lxc` and `incus` run the test's programs. The returned function
 * resolves with standard output.
 */
export function makeShell({ dir, software, memberDir }: ShellOptions): (commands: string) => Promise<string> {
  const { product, client, dirVariable, clientDirVariable } = software;
  const tools = [
    `rollcall() { ${quoted([process.execPath, PROGRAM])} "$@"; }`,
    `${product === 'incus' ? 'incus' : 'lxc'}() { command ${quoted(client)} "$@"; }`,
  ];
  const env = {
    PATH: process.env['PATH'],
    HOME: dir,
    NODE_COMPILE_CACHE: COMPILED,
    [dirVariable]: memberDir,
    [clientDirVariable]: `${memberDir}.client`,
  };
  return (commands) => {
    // The docs give the Incus command in a comment after the LXD command.
    const forProduct = product === 'incus' ? commands.replace(/^lxc .*# Incus: /m, '') : commands;
    return run(['bash', '-ec', [...tools, forProduct].join('\n')], env, { cwd: dir });
  };
}
