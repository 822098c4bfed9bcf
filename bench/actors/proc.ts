/** Reads process statistics from /proc. Source: proc_pid_stat(5), proc_pid_statm(5). */

import { readFileSync } from 'node:fs';

/** USER_HZ, the unit of CPU times in /proc. */
const TICKS_PER_SECOND = 100;
const PAGE_BYTES = 4096;

/** User and system time of a process and its children. Returns 0 if the process has exited. */
export function cpuSecondsOf(pid: number): number {
  const own = fieldsAfterName(pid);
  const ticks = Number(own[11] ?? 0) + Number(own[12] ?? 0);
  return ticks / TICKS_PER_SECOND + childrenOf(pid).reduce((sum, child) => sum + cpuSecondsOf(child), 0);
}

/** Resident memory, excluding children. Returns 0 if the process has exited. */
export function residentBytesOf(pid: number): number {
  return Number(read(`/proc/${pid}/statm`).split(' ')[1] ?? 0) * PAGE_BYTES;
}

/** Skips the process name, which can contain spaces and parentheses. */
function fieldsAfterName(pid: number): string[] {
  const stat = read(`/proc/${pid}/stat`);
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function childrenOf(pid: number): number[] {
  return read(`/proc/${pid}/task/${pid}/children`).split(' ').filter(Boolean).map(Number);
}

/** The file disappears when the process exits. */
function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
