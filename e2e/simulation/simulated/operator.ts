import { isStatefulVm } from '#sim/evacuation/mode.ts';
import type { MaintenanceAction } from '#sim/evacuation/rejection.ts';
import { ORIGIN } from '#sim/evacuation/steps.ts';
import { isUp } from '#sim/instances/instance.ts';
import type { Instance } from '#sim/instances/instance.ts';
import type { Member } from '#sim/member.ts';
import type { Cluster } from '#sim/request.ts';
import { handleRequest } from '#sim/routes.ts';
import type { Client } from '#sim/trust.ts';
import type { ChangeStep } from '../scenario.ts';
import { idOf } from './read-truth.ts';

const CLIENT: Client = {
  trust: 'admin',
  fingerprint: '0123456789abcdef'.repeat(4),
  certPem: undefined,
  address: '127.0.0.1:40000',
  projects: [],
};

type ApiCall = { method: string; path: string; query?: Record<string, string>; body: unknown };

/**
 * A person who manages the cluster without Rollcall. The requests go through the simulator's routes, so they
 * cause the usual operations and events. Each method waits for its operation, and returns false if the request
 * was not accepted.
 */
export class Operator {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  find(id: string): Instance | undefined {
    return this.#cluster.instances.list().find((instance) => idOf(instance) === id);
  }

  isRunning(id: string): boolean {
    const instance = this.find(id);
    return instance !== undefined && isUp(instance);
  }

  canManage(member: Member | undefined): boolean {
    const { world } = this.#cluster;
    if (!member?.responsive || member.removed || member.isShuttingDown) return false;
    if (world.upgrades.isWaiting(member) || world.upgrades.isLeftBehind(member)) return false;
    return world.databaseState() === 'ready';
  }

  async start(id: string): Promise<boolean> {
    if (this.find(id)?.stopCause === 'paused')
      await this.#onInstance(id, { method: 'PUT', path: '/state', body: { action: 'stop', force: true } });
    return (
      !this.isRunning(id) &&
      this.#onInstance(id, { method: 'PUT', path: '/state', body: { action: 'start' } })
    );
  }

  async stop(id: string): Promise<boolean> {
    return (
      this.isRunning(id) && this.#onInstance(id, { method: 'PUT', path: '/state', body: { action: 'stop' } })
    );
  }

  /** Both commands stop the instance and start it again. */
  async cycle(id: string, command: 'restart' | 'restore'): Promise<boolean> {
    const call =
      command === 'restart'
        ? { path: '/state', body: { action: command } }
        : { path: '', body: { restore: 'snap0' } };
    return this.isRunning(id) && this.#onInstance(id, { method: 'PUT', ...call });
  }

  /** Takes a stopped instance. Its replacement has the same name and settings. */
  async change(id: string, change: ChangeStep['change']): Promise<void> {
    const { instances, world } = this.#cluster;
    const old = this.find(id);
    const member = old && world.get(old.memberId);
    if (!old || !member || isUp(old) || !this.canManage(member)) return;
    if (change === 'edit')
      await this.#onInstance(id, {
        method: 'PATCH',
        path: '',
        body: { config: { 'limits.processes': '500' } },
      });
    else if (change === 'rebuild') await this.#onInstance(id, { method: 'POST', path: '/rebuild', body: {} });
    else if (old.name === id) {
      const { 'volatile.uuid': _uuid, [ORIGIN]: _origin, ...config } = old.config;
      const { name, project, type, pool, startError } = old;
      instances.remove(old);
      instances.update(instances.create({ name, project, type, member, pool, config }), { startError });
    }
  }

  rename(id: string): Promise<boolean> {
    return this.#whileStopped(id, { method: 'POST', path: '', body: { name: `${this.find(id)?.name}-new` } });
  }

  async move(id: string, target: Member): Promise<boolean> {
    if (!this.canManage(target) || target.evacuation !== 'none' || this.find(id)?.memberId === target.id)
      return false;
    const instance = this.find(id);
    const live = instance !== undefined && isUp(instance) && isStatefulVm(instance);
    const call = {
      method: 'POST',
      path: '',
      query: { target: target.name },
      body: { migration: true, live },
    };
    return live ? this.#onInstance(id, call) : this.#whileStopped(id, call);
  }

  /** Moves back an instance that a failed evacuation left on another member. No restore does that. */
  async moveBack(id: string): Promise<void> {
    const origin = this.#cluster.world.find(this.find(id)?.config[ORIGIN] ?? '');
    if (!origin) return;
    await this.move(id, origin);
    if (origin.removed || this.find(id)?.memberId === origin.id)
      await this.#onInstance(id, { method: 'PATCH', path: '', body: { config: { [ORIGIN]: '' } } });
  }

  async maintain(action: MaintenanceAction, member: Member): Promise<boolean> {
    if (member.evacuation !== (action === 'evacuate' ? 'none' : 'evacuated')) return false;
    return this.#send(member, {
      method: 'POST',
      path: `/1.0/cluster/members/${member.name}/state`,
      body: { action },
    });
  }

  async #whileStopped(id: string, call: ApiCall): Promise<boolean> {
    if (!(await this.stop(id))) return this.#onInstance(id, call);
    await this.#onInstance(id, call);
    await this.start(id);
    return true;
  }

  async #onInstance(id: string, call: ApiCall): Promise<boolean> {
    const instance = this.find(id);
    if (!instance || instance.isHung) return false;
    return this.#send(this.#cluster.world.get(instance.memberId), {
      ...call,
      path: `/1.0/instances/${instance.name}${call.path}`,
      query: { ...call.query, project: instance.project },
    });
  }

  async #send(member: Member | undefined, { method, path, query, body }: ApiCall): Promise<boolean> {
    if (!member || !this.canManage(member)) return false;
    const cluster = this.#cluster;
    const request = {
      cluster,
      member,
      client: CLIENT,
      query: new URLSearchParams(query),
      body,
      ifMatch: undefined,
    };
    const { httpStatus, location } = await handleRequest(method, path, request);
    const operationId = location?.split('/').at(-1);
    if (operationId !== undefined) await cluster.operations.ended(operationId);
    return httpStatus < 400;
  }
}
