/** Host faults on real daemons. A host is a daemon and its containers. */

import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { pollFor } from '#e2e/clusters/poll-for.ts';
import { killProcess, processesOf, readProcessTable } from './process-table.ts';
import { type RealMember, type RealState, canServe, observe } from './state.ts';

const FAULTS = {
  crash: (daemons, { name }) => daemons.kill(name),
  restart: (daemons, { name }) => daemons.stop(name),
  freeze: (daemons, { name }) => daemons.freeze(name),
  async reboot(daemons, { name, dir }) {
    // Like a service manager, kill whatever does not shut down.
    await daemons.shutdown(name).catch(() => daemons.kill(name));
    await killContainers(dir);
  },
  async 'power-loss'(daemons, { name, dir }) {
    await daemons.kill(name);
    await killContainers(dir);
  },
} satisfies Record<string, (daemons: TestCluster, member: RealMember) => Promise<void>>;

export async function failHosts(
  daemons: TestCluster,
  state: RealState,
  kind: keyof typeof FAULTS,
  names: readonly string[],
): Promise<(() => Promise<void>) | null> {
  const members = state.members.filter(({ name, fault }) => names.includes(name) && fault === null);
  // A clean shutdown blocks while the database is unavailable.
  const isClean = kind === 'restart' || kind === 'reboot';
  if (members.length === 0 || (isClean && !canServe(state, names))) return null;
  for (const member of members) member.fault = kind === 'reboot' || kind === 'power-loss' ? 'host' : 'daemon';
  await Promise.all(members.map((member) => FAULTS[kind](daemons, member)));
  observe(state);

  const recover = async (member: RealMember): Promise<void> => {
    await (kind === 'freeze' ? daemons.thaw(member.name) : daemons.start(member.name));
    member.fault = null;
  };
  return async () => {
    await Promise.all(members.map(recover));
  };
}

async function killContainers(dir: string): Promise<void> {
  await pollFor(async () => {
    const { containers } = processesOf(readProcessTable(), dir);
    for (const { monitorPid, initPid } of containers) {
      // The monitor dies first, so that no stop hook records the container as stopped.
      killProcess(monitorPid);
      killProcess(initPid);
    }
    return containers.length === 0 || undefined;
  }, 'has a container that does not exit');
}
