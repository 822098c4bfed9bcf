/** One running, watched instance for each command and each way in which it can end. */

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { IDLE_IMAGE } from '#e2e/clusters/idle-image.ts';
import { OFFLINE_ENVIRONMENT } from '#e2e/clusters/offline.ts';
import { type Software, run } from '#e2e/clusters/software.ts';
import { killProcess, processesOf, readProcessTable } from '#e2e/simulation/real/process-table.ts';
import { COMMANDS, type Command, type Context, createSnapshot } from './commands.ts';

/** In a `failure`, the instance cannot start again. In an `interruption`, its daemon is killed. */
export type Ending = 'success' | 'failure' | 'interruption';

export type Subject = { command: Command; context: Context; member: number; isVm: boolean };

/** A directory with `metadata.tar` and `disk.qcow2`. If it is set, the test uses VMs too. */
const VM_IMAGE = process.env['VM_IMAGE'];
/** Long enough that the daemon can be killed while the instance shuts down. */
const SLOW_STOP_S = 6;

export async function createFleet(software: Software, cluster: TestCluster) {
  const { dir } = cluster.files;
  const dirOf = (member: number): string => join(dir, `m${member + 1}`);
  const client = (member: number, args: readonly string[]): Promise<string> =>
    run([...software.client, ...args], {
      ...process.env,
      ...OFFLINE_ENVIRONMENT,
      [software.dirVariable]: dirOf(member),
      [software.clientDirVariable]: `${dirOf(member)}.client`,
    });
  const [first = ''] = cluster.memberNames;
  // The first instance imports the image.
  await cluster.createInstance({ name: 'never-started', member: first });
  if (VM_IMAGE !== undefined) {
    const files = ['metadata.tar', 'disk.qcow2'].map((file) => join(VM_IMAGE, file));
    await client(0, ['image', 'import', ...files, '--alias', 'vm']);
  }

  const qemuProcesses = () =>
    readProcessTable().filter(
      ({ args }) => args[0]?.includes('qemu-system') && args.some((arg) => arg.includes(dir)),
    );

  async function launch(subject: Subject, ending: Ending): Promise<void> {
    const { command, context, member, isVm } = subject;
    const { name } = context;
    const config = [
      'user.rollcall.watch=true',
      'boot.autostart=false',
      ...(isVm ? ['limits.memory=256MiB', 'security.secureboot=false'] : []),
      ...(ending === 'interruption' ? [`environment.STOPS_AFTER_S=${SLOW_STOP_S}`] : []),
    ].flatMap((setting) => ['-c', setting]);
    const target = ['--target', cluster.memberNames[member] ?? ''];
    await client(member, [
      'init',
      ...(isVm ? ['vm', name, '--vm'] : [IDLE_IMAGE, name]),
      ...target,
      ...config,
    ]);
    const source = join(dir, `disk-${name}`);
    if (ending === 'failure') {
      await (isVm ? writeFile(source, Buffer.alloc(2 ** 20)) : mkdir(source));
      await client(member, [
        'config',
        'device',
        'add',
        name,
        'data',
        'disk',
        `source=${source}`,
        ...(isVm ? [] : ['path=/mnt']),
      ]);
    }
    if (command.needsSnapshot) await client(member, createSnapshot(context));
    await client(member, ['start', name]);
    await rm(source, { recursive: true, force: true });
  }

  return {
    async launch(ending: Ending, member: number): Promise<Subject[]> {
      const subjects = [false, ...(VM_IMAGE === undefined ? [] : [true])].flatMap((isVm) =>
        COMMANDS.filter(({ onVm }) => !isVm || onVm).map((command) => {
          const name = `${command.id}-${ending}${isVm ? '-vm' : ''}`;
          return {
            command,
            member,
            isVm,
            context: { name, product: cluster.product, otherMember: first, dir },
          };
        }),
      );
      for (const subject of subjects) await launch(subject, ending);
      return subjects;
    },
    /** Returns the client's error, or null. */
    async perform({ command, context, member }: Subject): Promise<string | null> {
      try {
        for (const args of command.calls(context)) await client(member, args);
        return null;
      } catch (error) {
        return String(error);
      }
    },
    /** The names of the instances that have a process. */
    withProcess(): Set<string> {
      const table = readProcessTable();
      const containers = cluster.memberNames.flatMap(
        (_, index) => processesOf(table, dirOf(index)).containers,
      );
      const vms = qemuProcesses().map(({ args }) => args[args.indexOf('-name') + 1] ?? '');
      return new Set([...containers.map(({ name }) => name), ...vms]);
    },
    /** Ends the instances that the cluster's guard cannot end. */
    async close(): Promise<void> {
      // QEMU outlives its daemon, and the guard knows only containers.
      for (const { pid } of qemuProcesses()) killProcess(pid);
      // With cgroup v1, a frozen process survives SIGKILL until it is thawed, which a forced stop does.
      const frozen = await client(0, ['list', 'status=frozen', '--columns=n', '--format=csv']);
      for (const name of frozen.split('\n').filter(Boolean)) await client(0, ['stop', name, '--force']);
    },
  };
}
