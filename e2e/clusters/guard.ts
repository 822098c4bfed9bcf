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
/** With cgroup v1, a frozen container survives SIGKILL, so its monitor would never exit. */
const MONITOR_EXIT_MS = 5000;

type GuardedProcess = { pid: number; isMonitor: boolean };

const dir = argv[2];
if (dir === undefined) throw new Error('usage: node guard.ts DIR');

stdin.resume();
await new Promise((resolve) => stdin.once('end', resolve));

await killAll(dir);
try {
  await saveOutput(dir);
} finally {
  await rm(dir, { recursive: true, force: true, maxRetries: 3 });
}

async function saveOutput(home: string): Promise<void> {
  for (const name of globSync('*.out', { cwd: home }))
    await cp(join(home, name), join(SAVED_OUTPUT, basename(home), name));
}

/** A container's monitor gets time to exit by itself, because it removes the container's cgroups then. */
async function killAll(home: string): Promise<void> {
  const deadlineMs = performance.now() + MONITOR_EXIT_MS;
  for (let left = await processesOf(home); left.length > 0; left = await processesOf(home)) {
    const isOverdue = performance.now() > deadlineMs;
    for (const { pid, isMonitor } of left) if (!isMonitor || isOverdue) kill(pid);
    if (left.every(({ isMonitor }) => isMonitor)) for (const { pid } of left) await killChildren(pid);
    await sleep(10);
  }
}

async function processesOf(home: string): Promise<GuardedProcess[]> {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map(Number);
  const found = await Promise.all(pids.map((pid) => guardedProcess(home, pid)));
  return found.filter((each) => each !== null);
}

async function guardedProcess(home: string, pid: number): Promise<GuardedProcess | null> {
  const commandLine = await readProc(pid, 'cmdline');
  const words = commandLine.split('\0');
  const logFile = words[words.indexOf('--logfile') + 1];
  if (words.includes('--logfile')) return logFile?.startsWith(home + sep) ? { pid, isMonitor: false } : null;
  // Container helper processes outlive the daemon and inherit its environment.
  const isMonitor = commandLine.startsWith('[lxc monitor]');
  if (!isMonitor && !words.includes('forkproxy')) return null;
  return (await readProc(pid, 'environ')).includes(`_DIR=${home}${sep}`) ? { pid, isMonitor } : null;
}

/** Returns an empty string if the process has just exited. */
function readProc(pid: number, name: string): Promise<string> {
  return readFile(`/proc/${pid}/${name}`, 'utf8').catch(() => '');
}

async function killChildren(pid: number): Promise<void> {
  const children = await readProc(pid, `task/${pid}/children`);
  for (const [child] of children.matchAll(/\d+/g)) kill(Number(child));
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}
