/** Finds a member's daemon and containers in `/proc`, which stays readable while the cluster's API is down. */

import { readFileSync, readdirSync } from 'node:fs';

export type ProcessEntry = { pid: number; parentPid: number; state: string; args: string[] };

export type ContainerProcesses = { project: string; name: string; monitorPid: number; initPid: number };

export type HostProcesses = {
  daemon: { pid: number; isFrozen: boolean } | null;
  containers: ContainerProcesses[];
};

export function readProcessTable(): ProcessEntry[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        const args = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
        const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
        // The fields follow the process name, which is in parentheses and may contain spaces.
        const [state = '', parentPid] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
        return [{ pid: Number(pid), parentPid: Number(parentPid), state, args }];
      } catch {
        // The process has just exited.
        return [];
      }
    });
}

/** `dir` is the daemon's data directory. Zombies have no arguments, so they never match. */
export function processesOf(table: readonly ProcessEntry[], dir: string): HostProcesses {
  const daemons = table.filter(({ args }) => args.includes('--logfile') && args.includes(`${dir}.log`));
  // A child has the daemon's arguments between fork() and exec().
  const daemon = daemons.find(({ parentPid }) => !daemons.some(({ pid }) => pid === parentPid));
  const prefix = `[lxc monitor] ${dir}/containers `;
  const containers = table.flatMap(({ pid, args: [title = ''] }) => {
    if (!title.startsWith(prefix)) return [];
    // The monitor outlives the container while it runs the stop hooks.
    const init = table.find(({ parentPid, args }) => parentPid === pid && args.includes('/sbin/init'));
    // LXC's name is PROJECT_NAME, or NAME in the default project.
    const [name = '', project = 'default'] = title.slice(prefix.length).split('_').toReversed();
    return init ? [{ project, name, monitorPid: pid, initPid: init.pid }] : [];
  });
  return { daemon: daemon ? { pid: daemon.pid, isFrozen: daemon.state === 'T' } : null, containers };
}

export function killProcess(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}
