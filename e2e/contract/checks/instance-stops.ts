import { X509Certificate } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { findStartError } from '#core/lxd/read/start-log.ts';
import { makeIdentity } from '#e2e/clusters/identity.ts';
import { connectToServer } from '#e2e/system/placement/server-api.ts';
import { type Listener, listen } from '../events.ts';
import { eventually } from '../eventually.ts';
import { connectTo } from '../https.ts';
import { read } from '../responses.ts';
import { firstOf, type Subject } from '../subject.ts';

const NAME = 'db-1';
const PATH = `/1.0/instances/${NAME}`;

const Instances = z.array(
  z.object({ status: z.string(), config: z.nullable(z.record(z.string(), z.string())) }),
);
const Lifecycle = z.object({ action: z.string(), requestor: z.optional(z.object({ protocol: z.string() })) });

export function instanceStopChecks(subject: () => Subject): void {
  describe('a running container', () => {
    let listener: Listener;
    const host = () => subject().cluster.memberNames.at(-1) ?? '';
    const api = () => connectToServer(subject().cluster, firstOf(subject().cluster.memberNames));
    const change = (action: string, force = false) =>
      api().operate('PUT', `${PATH}/state`, { action, force, timeout: 30 });
    /** Waits for the listed status and the value of `volatile.last_state.power`. */
    const becomes = (status: string, power: string | undefined) =>
      eventually(async () => {
        const listed = firstOf(
          Instances.parse(await read(subject().as('admin'), '/1.0/instances?recursion=1')),
        );
        expect([listed.status, listed.config?.['volatile.last_state.power']]).toEqual([status, power]);
      });
    /** Returns the stop event that `act` causes, as its action and the protocol of its requestor. */
    const stopEventOf = async (act: () => Promise<void>) => {
      const before = listener.events.length;
      await act();
      return eventually(() => {
        const events = listener.events.slice(before).map(({ metadata }) => Lifecycle.parse(metadata));
        const stop = firstOf(events.filter(({ action }) => /^instance-(shutdown|stopped)$/.test(action)));
        // Later LXD can send a requestor with empty strings instead of none.
        return [stop.action, stop.requestor?.protocol || undefined];
      });
    };

    beforeAll(async () => {
      await subject().cluster.createInstance({ name: NAME, member: host() });
      await api().request('PATCH', PATH, { config: { 'cluster.evacuate': 'stop' } });
      await change('start');
      listener = await listen(subject().as('admin'), 'type=lifecycle');
    });
    afterAll(() => listener?.close());

    it("appears in its member's metrics, which a metrics-only certificate can read", async () => {
      const { cluster } = subject();
      const identity = await makeIdentity('metrics');
      const certificate = new X509Certificate(identity.certPem).raw.toString('base64');
      await api().request('POST', '/1.0/certificates', { name: 'metrics', type: 'metrics', certificate });
      const client = connectTo(cluster.endpointOf(host()), identity);
      const series = `${cluster.product}_memory_MemTotal_bytes{name="${NAME}",project="default",type="container"} `;
      await eventually(async () => expect((await client.ask('/1.0/metrics')).body).toContain(series));
      expect((await client.ask('/1.0/instances')).status).toBe(403);
      await client.close();
      expect((await subject().as('admin').ask('/1.0/metrics')).body).not.toContain(series);
      expect((await subject().as('restrictedWithProjects', host()).ask('/1.0/metrics')).body).toContain(
        series,
      );
      const { status } = await subject().as('restricted', host()).ask('/1.0/metrics');
      expect(status).toBe(subject().has('metrics-filtered') ? 200 : 403);
    });

    it('has the series from which Rollcall computes its memory usage', async () => {
      const { body } = await subject().as('admin', host()).ask('/1.0/metrics');
      const names = ['Active_anon', 'Inactive_anon', 'Unevictable', 'Shmem'];
      const valueOf = (name: string): number =>
        Number(new RegExp(`_memory_${name}_bytes\\{name="${NAME}".*\\} (\\S+)`).exec(String(body))?.[1]);
      // Incus 7 cannot read cgroup v1. It then reports more available than total memory, which Rollcall discards.
      const isUnreadable = valueOf('MemAvailable') > valueOf('MemTotal');
      expect(names.filter((name) => valueOf(name) >= 0)).toEqual(isUnreadable ? [] : names);
    });

    it('lists its newest snapshot last, whatever its name', async () => {
      const names = subject().has('no-manual-snapshots') ? [] : ['z', 'a'];
      for (const name of names) await api().operate('POST', `${PATH}/snapshots`, { name });
      expect(await read(subject().as('admin'), `${PATH}/snapshots`)).toEqual(
        names.map((name) => `${PATH}/snapshots/${name}`),
      );
      expect((await subject().as('admin').ask(`${PATH}/snapshots/missing`)).status).toBe(404);
    });

    it.each([
      [false, 'instance-shutdown'],
      [true, 'instance-stopped'],
    ])('has a requestor in the event of a requested stop (force: %s)', async (force, action) => {
      expect(await stopEventOf(() => change('stop', force))).toEqual([action, 'tls']);
      await becomes('Stopped', 'STOPPED');
      await change('start');
    });

    it('stays stopped if a restart cannot start it, with the error in the operation', async () => {
      const repair = await subject().cluster.breakStart({ name: NAME });
      await expect(change('restart')).rejects.toThrow(/device "data": Missing source path/);
      await becomes('Stopped', 'STOPPED');
      await repair();
      await change('start');
    });

    it('has the cause of a failed start in lxc.log, which another member forwards', async () => {
      const { cluster, as } = subject();
      await change('stop');
      const repair = await cluster.removeInit({ name: NAME });
      await expect(change('start')).rejects.toThrow(/fork(start|lxc).*exit status 1/);
      const { body } = await as('admin', firstOf(cluster.memberNames)).ask(`${PATH}/logs/lxc.log`);
      expect(findStartError(String(body))).toBe('No such file or directory - Failed to exec "/missing"');
      await becomes('Stopped', 'STOPPED');
      await repair();
      await change('start');
    });

    it('shuts down without a requestor when its init is killed', async () => {
      const event = await stopEventOf(() => subject().cluster.killInit({ name: NAME }));
      expect(event).toEqual(['instance-shutdown', undefined]);
      await becomes('Stopped', 'STOPPED');
      await change('start');
    });

    it('shuts down without a requestor in an evacuation, and keeps its last power state', async () => {
      const { cluster } = subject();
      expect(await stopEventOf(() => cluster.evacuate(host()))).toEqual(['instance-shutdown', undefined]);
      await becomes('Stopped', 'RUNNING');
      await cluster.restore(host());
      await becomes('Running', 'RUNNING');
    });

    it('is listed as Error while its daemon is dead, and outlives the daemon', async () => {
      const { cluster } = subject();
      const pid = async () =>
        z.object({ pid: z.number() }).parse(await api().request('GET', `${PATH}/state`)).pid;
      const before = await pid();
      await cluster.kill(host());
      await becomes('Error', undefined);
      await cluster.start(host());
      await becomes('Running', 'RUNNING');
      expect(await eventually(pid)).toBe(before);
    });

    it('shuts down without a requestor with its host, and starts with the daemon', async () => {
      const { cluster } = subject();
      // Events are lost until the restarted member has reconnected to the others.
      await eventually(async () => {
        await api().request('PATCH', PATH, { config: { 'user.touched': String(Date.now()) } });
        expect(listener.actions().at(-1)).toBe('instance-updated');
      });
      expect(await stopEventOf(() => cluster.shutdown(host()))).toEqual(['instance-shutdown', undefined]);
      await cluster.start(host());
      await becomes('Running', 'RUNNING');
    });
  });
}
