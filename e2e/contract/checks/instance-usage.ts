import { beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { connectToServer } from '#e2e/system/placement/server-api.ts';
import { eventually } from '../eventually.ts';
import { read } from '../responses.ts';
import { PoolResources } from '../shapes/storage.ts';
import { firstOf, type Subject } from '../subject.ts';

const DEVICES = {
  connected: {
    eth0: { type: 'nic', nictype: 'p2p', name: 'eth0' },
    uplink: { type: 'nic', nictype: 'p2p', name: 'lan0' },
  },
  isolated: { eth0: { type: 'none' } },
  stopped: {},
};
type Name = keyof typeof DEVICES;
const MAX_PROCESSES = 100;

const Interface = z.object({
  hwaddr: z.string(),
  host_name: z.string(),
  counters: z.object({ bytes_received: z.int(), bytes_sent: z.int() }),
});
const State = z.object({
  network: z.nullable(z.record(z.string(), Interface)),
  disk: z.nullable(z.record(z.string(), z.object({ usage: z.int() }))),
  processes: z.int(),
});
const Config = z.object({ config: z.record(z.string(), z.string()) });

type Line = { labels: Record<string, string>; value: number };

/** Does not use Rollcall's parser, which drops the lines that these checks are about. */
function linesIn(body: string, family: string, name: Name): Line[] {
  return [...body.matchAll(new RegExp(`^(?:lxd|incus)_${family}\\{(.*)\\} (\\S+)$`, 'gm'))]
    .map(([, labels = '', value]) => ({
      labels: Object.fromEntries(
        [...labels.matchAll(/(\w+)="([^"]*)"/g)].map(([, key, text]) => [key, text]),
      ),
      value: Number(value),
    }))
    .filter(({ labels }) => labels['name'] === name);
}

export function instanceUsageChecks(subject: () => Subject): void {
  describe('the usage of a container', () => {
    const host = () => firstOf(subject().cluster.memberNames);
    const get = (path: string) => read(subject().as('restrictedWithProjects'), path);
    const stateOf = async (name: Name) => State.parse(await get(`/1.0/instances/${name}/state`));
    const own = (name: Name) => ({ name, project: 'default', type: 'container' });
    let body: string;
    const lines = (family: string, name: Name = 'connected') => linesIn(body, family, name);

    beforeAll(async () => {
      const { cluster, as } = subject();
      const api = connectToServer(cluster, host());
      for (const [name, devices] of Object.entries(DEVICES)) {
        await cluster.createInstance({ name, member: host(), devices });
        const path = `/1.0/instances/${name}`;
        await api.request('PATCH', path, { config: { 'limits.processes': String(MAX_PROCESSES) } });
        if (name !== 'stopped') await api.operate('PUT', `${path}/state`, { action: 'start' });
      }
      await eventually(async () => {
        body = String((await as('restrictedWithProjects').ask('/1.0/metrics')).body);
        expect(lines('procs_total', 'isolated')).toHaveLength(1);
      });
    });

    it.each([
      ['network_receive_bytes_total', 'bytes_received'],
      ['network_transmit_bytes_total', 'bytes_sent'],
    ] as const)('has %s for lo and for each NIC, under its name in the guest', async (family, counter) => {
      const labelsOf = (name: Name) =>
        lines(family, name)
          .map(({ labels }) => labels)
          .toSorted((a, b) => String(a['device']).localeCompare(String(b['device'])));
      expect(labelsOf('connected')).toEqual(
        ['eth0', 'lan0', 'lo'].map((device) => ({ device, ...own('connected') })),
      );
      expect(labelsOf('isolated')).toEqual([{ device: 'lo', ...own('isolated') }]);
      expect(body).toContain(`_${family} counter\n`);
      const { network } = await stateOf('connected');
      for (const { labels, value } of lines(family))
        expect(network?.[labels['device'] ?? '']?.counters[counter]).toBeGreaterThanOrEqual(value);
    });

    it("has its NIC's address and the host's end in its state, and neither for lo", async () => {
      const { config } = Config.parse(await get('/1.0/instances/connected'));
      const lo = { hwaddr: '', host_name: '', counters: expect.anything() };
      expect((await stateOf('connected')).network).toEqual({
        // LXD 5.0 can omit the host's end if the guest's name is not that of the device.
        lan0: expect.objectContaining({ hwaddr: config['volatile.uplink.hwaddr'] }),
        eth0: {
          hwaddr: config['volatile.eth0.hwaddr'],
          host_name: expect.stringMatching(/^veth[\da-f]{8}$/),
          counters: expect.anything(),
        },
        lo,
      });
      expect((await stateOf('isolated')).network).toEqual({ lo });
    });

    it.for(['disk_read_bytes_total', 'disk_written_bytes_total'])(
      'has %s for each device',
      (family, { skip }) => {
        skip(
          lines(family).length === 0 && !subject().has('always-disk-series'),
          'the kernel has counted no I/O',
        );
        expect(body).toContain(`_${family} counter\n`);
        for (const { labels, value } of lines(family)) {
          expect(labels).toEqual({ device: expect.stringMatching(/^[a-z][\w-]+$/), ...own('connected') });
          expect(value % 512).toBe(0);
        }
      },
    );

    it('has one line for its processes, which stay within the limit', async () => {
      expect(lines('procs_total').map(({ labels }) => labels)).toEqual([own('connected')]);
      for (const count of [firstOf(lines('procs_total')).value, (await stateOf('connected')).processes]) {
        expect(count).toBeGreaterThan(0);
        expect(count).toBeLessThanOrEqual(MAX_PROCESSES);
      }
    });

    it('has one line for its swap', ({ skip }) => {
      const [available, total] = [lines('memory_MemAvailable_bytes'), lines('memory_MemTotal_bytes')];
      skip(firstOf(available).value > firstOf(total).value, 'Incus 7 cannot read cgroup v1');
      expect(lines('memory_Swap_bytes')).toEqual([{ labels: own('connected'), value: expect.any(Number) }]);
      expect(body).toContain('_memory_Swap_bytes gauge\n');
    });

    it('has the whole pool as its file system on dir, or none', async () => {
      if (subject().has('no-file-system-on-dir')) {
        expect(lines('filesystem_size_bytes')).toEqual([]);
        return;
      }
      const { space } = PoolResources.parse(await get('/1.0/storage-pools/local/resources'));
      const rootOf = (figure: string): Line =>
        firstOf(lines(`filesystem_${figure}_bytes`).filter(({ labels }) => labels['mountpoint'] === '/'));
      const [size, free, avail] = [rootOf('size'), rootOf('free'), rootOf('avail')];
      expect(size.value).toBe(space.total);
      expect(Math.abs(size.value - free.value - space.used)).toBeLessThan(space.total / 100);
      expect(avail.value).toBeLessThanOrEqual(free.value);
      const type = subject().has('file-systems-untyped') ? [] : ['type'];
      expect(Object.keys(size.labels)).toEqual([
        'device',
        'fstype',
        'mountpoint',
        'name',
        'project',
        ...type,
      ]);
    });

    it.each(['connected', 'stopped'] as const)('has no size on dir while it is %s', async (name) => {
      const { disk } = await stateOf(name);
      const usage = subject().has('unmeasured-disks-negative') ? -1 : 0;
      expect(disk).toEqual(subject().has('unmeasured-disks-omitted') ? {} : { root: { usage } });
    });

    it('has no series, interfaces or processes while it is stopped', async () => {
      expect(body).not.toContain('name="stopped"');
      expect(await stateOf('stopped')).toMatchObject({ network: null, processes: 0 });
    });
  });
}
