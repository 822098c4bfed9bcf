// Stops Rollcall when the npm process that started it exits, as with `npm start`. npm forwards
// signals only to its shell, and forwards none if it is killed.

import { readFileSync } from 'node:fs';

const CHECK_INTERVAL_MS = 1000;

/**
 * Reads a process's name and parent PID. Returns null if the process has exited or the system is not Linux.
 */
function readProcess(pid) {
  try {
    const [, name, parent] = /\((.*)\) \S (\d+)/s.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'));
    return { name, parent: Number(parent) };
  } catch {
    return null;
  }
}

const isNpm = (pid) => readProcess(pid)?.name.startsWith('npm') === true;

/** Returns the PID of the parent or grandparent process if it is npm. */
const findNpm = () => [process.ppid, readProcess(process.ppid)?.parent ?? 0].find(isNpm);

const npm = findNpm();
if (npm !== undefined) {
  const timer = setInterval(() => {
    if (findNpm() === npm) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, CHECK_INTERVAL_MS);
  timer.unref();
}
