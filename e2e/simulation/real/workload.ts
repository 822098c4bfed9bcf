/** Steps that stop, start and move real containers. Each one returns false if it is not possible now. */

import * as z from 'zod/mini';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { pollFor } from '#e2e/clusters/poll-for.ts';
import { type ServerApi, connectToServer, instancePath } from '#e2e/system/placement/server-api.ts';
import { killProcess, processesOf, readProcessTable } from './process-table.ts';
import { type RealInstance, type RealMember, type RealState, canServe, observe } from './state.ts';

export type Workload = Record<
  'kill' | 'stop' | 'start' | 'rename' | 'delete',
  (id: string) => Promise<boolean>
> & {
  move(id: string, target: string): Promise<boolean>;
  evacuate(member: string): Promise<boolean>;
  restore(member: string): Promise<boolean>;
};

const Locations = z.array(z.object({ name: z.string(), location: z.string() }));
const MemberStatus = z.object({ status: z.string() });

export const changePower = (
  api: ServerApi,
  instance: { project: string; name: string },
  action: 'start' | 'stop',
): Promise<void> => api.operate('PUT', instancePath(instance, '/state'), { action, timeout: 30 });

/** A request can fail under an overlapping fault. `onFailure` receives the error, and the run continues. */
export function createWorkload(
  daemons: TestCluster,
  state: RealState,
  onFailure: (error: unknown) => void,
): Workload {
  const find = (id: string): RealInstance | undefined => {
    observe(state);
    return state.instances.find((each) => each.id === id && each.expectedStop === null);
  };
  const isInService = (name: string): boolean =>
    canServe(state, [name]) && state.members.some((each) => each.name === name && each.evacuation === 'none');

  /** Attributes the stops during `work` to `cause`, and returns whether it succeeded. */
  async function attempt(
    instances: readonly RealInstance[],
    cause: 'requested' | 'planned',
    work: () => Promise<void>,
  ): Promise<boolean> {
    for (const instance of instances) instance.expectedStop = cause;
    try {
      await work();
      return true;
    } catch (error) {
      onFailure(error);
      return false;
    } finally {
      observe(state);
      for (const instance of instances) instance.expectedStop = null;
    }
  }

  async function request(
    id: string,
    work: (api: ServerApi, instance: RealInstance) => Promise<void>,
  ): Promise<boolean> {
    const instance = find(id);
    if (!instance || !isInService(instance.member)) return false;
    await attempt([instance], 'requested', () => work(connectToServer(daemons, instance.member), instance));
    return true;
  }

  const relocate = (id: string, change: { name: string } | { member: string }): Promise<boolean> =>
    request(id, async (api, instance) => {
      const wasRunning = instance.stopped === null;
      if (wasRunning) await changePower(api, instance, 'stop');
      const path = instancePath(instance);
      if ('name' in change) await api.operate('POST', path, change);
      else
        await api.operate('POST', `${path}&target=${change.member}`, {
          name: instance.name,
          migration: true,
        });
      Object.assign(instance, change);
      if (wasRunning) await changePower(connectToServer(daemons, instance.member), instance, 'start');
    });

  /** A stopped instance has no process that would show where it has moved. */
  async function locateStopped(api: ServerApi): Promise<void> {
    const listed = Locations.parse(await api.request('GET', '/1.0/instances?recursion=1&all-projects=true'));
    for (const instance of state.instances.filter(({ stopped }) => stopped !== null))
      instance.member = listed.find(({ name }) => name === instance.name)?.location ?? instance.member;
  }

  /** The member that each instance was first evacuated from. */
  const origins = new Map<RealInstance, RealMember>();

  async function changeService(name: string, action: 'evacuate' | 'restore'): Promise<boolean> {
    const member = state.members.find((each) => each.name === name);
    const isBusy = state.members.some(
      ({ evacuation }) => evacuation === 'running' || evacuation === 'restoring',
    );
    const isEvacuation = action === 'evacuate';
    if (!member || isBusy || !canServe(state, [name]) || isEvacuation !== (member.evacuation === 'none'))
      return false;
    const affected = state.instances.filter((each) => each.member === name || origins.get(each) === member);
    if (affected.some(({ expectedStop }) => expectedStop !== null)) return false;
    for (const instance of affected) if (!origins.has(instance)) origins.set(instance, member);

    const api = connectToServer(daemons, name);
    const path = `/1.0/cluster/members/${name}`;
    member.evacuation = isEvacuation ? 'running' : 'restoring';
    const hasSucceeded = await attempt(affected, 'planned', () =>
      api.operate('POST', `${path}/state`, { action }),
    );
    if (!hasSucceeded || !isEvacuation)
      for (const instance of affected) if (instance.stopped === 'planned') instance.stopped = 'failed-work';
    if (hasSucceeded) {
      member.evacuation = isEvacuation ? 'done' : 'none';
    } else {
      member.evacuation = 'failed';
      // Whether a failure leaves the member Evacuated depends on the server version.
      const listed = MemberStatus.safeParse(await api.request('GET', path).catch(onFailure));
      if (listed.data?.status === 'Online') member.evacuation = 'none';
    }
    if (member.evacuation === 'none')
      for (const [instance, origin] of origins) if (origin === member) origins.delete(instance);
    await locateStopped(api).catch(onFailure);
    return true;
  }

  return {
    async kill(id) {
      const instance = find(id);
      const initPids = (): number[] => {
        const table = readProcessTable();
        return state.members
          .flatMap(({ dir }) => processesOf(table, dir).containers)
          .filter(({ name }) => name === instance?.name)
          .map(({ initPid }) => initPid);
      };
      const [pid] = initPids();
      if (pid === undefined) return false;
      killProcess(pid);
      await pollFor(async () => !initPids().includes(pid) || undefined, 'has a container that does not exit');
      observe(state);
      return true;
    },
    stop: async (id) =>
      find(id)?.stopped === null && request(id, (api, each) => changePower(api, each, 'stop')),
    start: async (id) =>
      find(id)?.stopped !== null && request(id, (api, each) => changePower(api, each, 'start')),
    rename: (id) => relocate(id, { name: `${find(id)?.name ?? id}-new` }),
    move: async (id, member) =>
      find(id)?.member !== member && isInService(member) && relocate(id, { member }),
    delete: (id) =>
      request(id, async (api, instance) => {
        if (instance.stopped === null) await changePower(api, instance, 'stop');
        await api.operate('DELETE', instancePath(instance));
        state.instances = state.instances.filter((each) => each !== instance);
      }),
    evacuate: (member) => changeService(member, 'evacuate'),
    restore: (member) => changeService(member, 'restore'),
  };
}
