// Starts a real cluster with an interactive prompt for faults: node e2e/clusters/main.ts lxd|incus|incus-7

import { stderr, stdin, stdout } from 'node:process';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { HELP, runCommand, startLine } from './command.ts';
import { findIncus } from './incus.ts';
import { findLxd } from './lxd.ts';
import { startReal } from './real.ts';

const USAGE =
  'usage: node e2e/clusters/main.ts lxd|incus|incus-7 [--members 3] [--ipv6] [--dir EMPTY-DIRECTORY]\n';

const finders = new Map([
  ['lxd', findLxd],
  ['incus', () => findIncus(6)],
  ['incus-7', () => findIncus(7)],
]);

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      members: { type: 'string', default: '3' },
      ipv6: { type: 'boolean', default: false },
      dir: { type: 'string' },
    },
  });
  const find = finders.get(positionals[0] ?? '');
  const members = Number(values.members);
  if (!find || positionals.length !== 1 || !Number.isInteger(members) || members < 1) {
    stderr.write(USAGE);
    return 2;
  }
  const software = await find();
  if ('missing' in software) {
    stderr.write(`${software.missing}\n`);
    return 1;
  }

  stdout.write(`Starting ${software.label}, ${members} members ...\n`);
  const cluster = await startReal(software, {
    members,
    ipv6: values.ipv6,
    ...(values.dir !== undefined && { dir: values.dir }),
  });
  try {
    stdout.write(`${await runCommand(cluster, 'members')}\n\n${startLine(cluster)}\n\n${HELP}\n`);
    // The loop ends on `quit`, end of input or Ctrl-C, which readline handles in a terminal.
    const lines = createInterface({ input: stdin, output: stdout, prompt: '> ', terminal: stdin.isTTY });
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => lines.close());
    lines.prompt();
    for await (const line of lines) {
      if (line.trim() === 'quit') break;
      const reply = await runCommand(cluster, line).catch((error: unknown) => String(error));
      if (reply !== '') stdout.write(`${reply}\n`);
      lines.prompt();
    }
  } finally {
    // An open terminal or pipe would keep the process alive after `quit`.
    stdin.destroy();
    stdout.write('\nShutting down ...\n');
    await cluster.close();
  }
  return 0;
}

process.exitCode = await main();
