/** Describes the machine for a report. Values that cannot be determined are null. */

import { execFile } from 'node:child_process';
import { availableParallelism, cpus, loadavg, release, totalmem } from 'node:os';
import { promisify } from 'node:util';
import { CHROMIUM } from '../actors/programs.ts';

const run = promisify(execFile);

export type Machine = {
  cpu: string;
  cores: number;
  memoryGiB: number;
  kernel: string;
  node: string;
  chromium: string | null;
  /** Ends in `+` if there are uncommitted changes. */
  commit: string | null;
  /** The one-minute load average before the benchmark. */
  load: number;
};

export async function describeMachine(): Promise<Machine> {
  const [chromium, commit, changes] = await Promise.all([
    outputOf(CHROMIUM, ['--version']),
    outputOf('git', ['rev-parse', '--short', 'HEAD']),
    outputOf('git', ['status', '--porcelain']),
  ]);
  return {
    cpu: cpus()[0]?.model.trim() ?? 'unknown',
    cores: availableParallelism(),
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    kernel: release(),
    node: process.version,
    chromium: version(chromium),
    commit: commit === null ? null : commit + (changes === '' ? '' : '+'),
    load: loadavg()[0] ?? 0,
  };
}

const version = (text: string | null): string | null => /\d+(?:\.\d+)+/.exec(text ?? '')?.[0] ?? null;

/** Returns stdout and stderr combined, or null if the command fails. */
async function outputOf(command: string, args: readonly string[]): Promise<string | null> {
  try {
    const { stdout, stderr } = await run(command, args, { cwd: import.meta.dirname });
    return (stdout + stderr).trim();
  } catch {
    return null;
  }
}

export function machineLine(machine: Machine): string {
  const { cpu, cores, memoryGiB, kernel, node, chromium, commit, load } = machine;
  return [
    `${cpu}, ${cores} cores, ${memoryGiB} GiB, Linux ${kernel}`,
    `Node ${node}`,
    `Chromium ${chromium ?? '–'}`,
    `commit ${commit ?? '–'}`,
    `load before the start ${load.toFixed(2)}`,
  ].join('; ');
}
