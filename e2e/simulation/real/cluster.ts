/** A `TestedCluster` of real daemons and containers. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { pollFor } from '#e2e/clusters/poll-for.ts';
import { connectToServer, instancePath } from '#e2e/system/placement/server-api.ts';
import type { ClusterStep, InstanceSetup, Setup } from '../scenario.ts';
import type { TestedCluster } from '../truth.ts';
import { failHosts } from './host-steps.ts';
import { followRoles } from './roles.ts';
import { canServe, initialState, observe } from './state.ts';
import { changePower, createWorkload } from './workload.ts';

type Undo = () => Promise<void>;

const REPAIR_INTERVAL_MS = 2000;

const keep: Undo = async () => undefined;

/** Starts the instances of `setup`. `close` leaves the daemons running. */
export async function prepareRealCluster(
  daemons: TestCluster,
  setup: Setup,
  onFailure: (error: unknown) => void,
): Promise<TestedCluster & { close(): Promise<void> }> {
  for (const instance of setup.instances) await launch(daemons, instance);

  const state = initialState(setup, daemons.files.dir);
  const workload = createWorkload(daemons, state, onFailure);
  const applied: Promise<Undo | null>[] = [];

  async function perform(step: ClusterStep): Promise<Undo | null> {
    switch (step.kind) {
      case 'crash':
      case 'restart':
      case 'freeze':
      case 'reboot':
        return failHosts(daemons, state, step.kind, [step.member]);
      case 'power-loss':
        return failHosts(daemons, state, step.kind, step.members);
      case 'instance-dies':
        if (!(await workload.kill(step.instance))) return null;
        return async () => {
          const instance = observe(state).instances.find(({ id }) => id === step.instance);
          if (instance?.stopped === 'died') await workload.start(step.instance);
        };
      case 'stop':
      case 'start':
      case 'rename':
      case 'delete':
        return (await workload[step.kind](step.instance)) ? keep : null;
      case 'move':
        return (await workload.move(step.instance, step.member)) ? keep : null;
      case 'evacuate':
        if (step.fails !== null || !(await workload.evacuate(step.member))) return null;
        return async () => {
          await workload.restore(step.member);
        };
      case 'restore':
        return (await workload.restore(step.member)) ? keep : null;
      case 'command':
      case 'change':
      case 'upgrade':
      case 'partition':
      case 'block':
      case 'force-remove':
      case 'start-fails':
      case 'instance-reboots':
      case 'pool-fills':
      case 'pool-unavailable':
      case 'pool-runs-out':
      case 'qemu-killed':
      case 'qemu-hangs':
      case 'lose-network':
      case 'slow-lists':
      case 'failing-lists':
      case 'incomplete-lists':
      case 'lose-events':
      case 'slow-responses':
      case 'reject-certificate':
        return null;
    }
  }

  /** Retries, because a server rejects requests for a member until it has recorded its next heartbeat. */
  const recover = (): Promise<true> =>
    pollFor(async () => {
      const { members, instances } = observe(state);
      const evacuated = members.filter(({ evacuation }) => evacuation !== 'none');
      const down = instances.filter(({ stopped }) => stopped !== null && stopped !== 'requested');
      if (evacuated.length + down.length === 0 && canServe(state, daemons.memberNames)) return true;
      await sleep(REPAIR_INTERVAL_MS);
      for (const { name } of evacuated) await workload.restore(name);
      for (const { id } of down) await workload.start(id);
      return undefined;
    }, 'does not recover');

  const close = followRoles(daemons, state);
  try {
    await recover();
  } catch (error) {
    await close();
    throw error;
  }
  return {
    apply(step) {
      const result = perform(step).then((undo) => undo && once(undo));
      applied.push(result);
      return result;
    },
    async repair() {
      // In parallel, because one step can be blocked by the fault of another.
      await Promise.all(applied.map(async (result) => (await result)?.()));
      await recover();
    },
    truth: () => observe(state),
    close,
  };
}

function once(undo: Undo): Undo {
  let result: Promise<void> | undefined;
  return () => (result ??= undo());
}

async function launch(
  daemons: TestCluster,
  { id: name, project, member, autostart, watch }: InstanceSetup,
): Promise<void> {
  await daemons.createInstance({ name, project, member });
  const api = connectToServer(daemons, member);
  const config = {
    ...(autostart !== null && { 'boot.autostart': String(autostart) }),
    ...(watch !== null && { 'user.rollcall.watch': String(watch) }),
  };
  await api.request('PATCH', instancePath({ project, name }), { config });
  await changePower(api, { project, name }, 'start');
}
