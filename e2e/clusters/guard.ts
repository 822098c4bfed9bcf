// Cleanup process: `node guard.ts DIR`. When standard input closes, it kills every daemon that logs below DIR
// and their containers, saves their output and removes DIR. Daemons are identified by their log path rather
// than a stored PID.

import { globSync } from 'node:fs';
import { cp, readFile, readdir, rm } from 'node:fs/promises';
import { basename, join, sep } from 'node:path';
import { argv, stdin } from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';

/** global-setup.ts empties this folder before the next run. */
const SAVED_OUTPUT = join(import.meta.dirname, '../../test-results/daemons');

const dir = argv[2];
if (dir === undefined) throw new Error('usage: node guard.ts DIR');

stdin.resume();
await new Promise((resolve) => stdin.once('end', resolve));

for (let pids = await daemonsOf(dir); pids.length > 0; pids = await daemonsOf(dir)) {
  for (const pid of pids) kill(pid);
  await sleep(10);
}
try {
  await saveOutput(dir);
} finally {
  await rm(dir, { recursive: true, force: true, maxRetries: 3 });
}

async function saveOutput(home: string): Promise<void> {
  for (const name of globSync('*.out', { cwd: home }))
    await cp(join(home, name), join(SAVED_OUTPUT, basename(home), name));
}

async function daemonsOf(home: string): Promise<number[]> {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map(Number);
  const isGuarded = await Promise.all(pids.map((pid) => worksBelow(home, pid)));
  return pids.filter((_, index) => isGuarded[index]);
}

async function worksBelow(home: string, pid: number): Promise<boolean> {
  // Returns an empty string if the process has just exited.
  const read = (name: string) => readFile(`/proc/${pid}/${name}`, 'utf8').catch(() => '');
  const commandLine = await read('cmdline');
  const words = commandLine.split('\0');
  const logFile = words[words.indexOf('--logfile') + 1];
  if (words.includes('--logfile')) return logFile !== undefined && logFile.startsWith(home + sep);
  // Container helper processes outlive the daemon and inherit its environment. Killing the monitor stops the
  // container.
  const isOfContainer = commandLine.startsWith('[lxc monitor]') || words.includes('forkproxy');
  return isOfContainer && (await read('environ')).includes(`_DIR=${home}${sep}`);
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}
