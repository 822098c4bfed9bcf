import type { Clock } from '#core/util/clock.ts';
import { hashOf, seededRandom } from '../random.ts';
import type { Pools } from '../storage/pools.ts';
import type { World } from '../world.ts';
import { instanceStatusCodes, isUp } from './instance.ts';
import type { Instance } from './instance.ts';
import { nicsOf } from './interfaces.ts';
import { limitsOf } from './limits.ts';
import { isMeasured, rootDiskBytes } from './root-disk.ts';
import { seriesValue } from './series.ts';
import type { SeriesName } from './series.ts';
import { memoryBytes } from './usage.ts';

export type StateContext = { seed: number; clock: Clock; pools: Pools; world: World };

const MEAN_PACKET_BYTES = 900;

const countersOf = (received: number, sent: number) => ({
  bytes_received: received,
  bytes_sent: sent,
  packets_received: Math.ceil(received / MEAN_PACKET_BYTES),
  packets_sent: Math.ceil(sent / MEAN_PACKET_BYTES),
  errors_received: 0,
  errors_sent: 0,
  packets_dropped_outbound: 0,
  packets_dropped_inbound: 0,
});

const loopback = {
  addresses: [{ family: 'inet', address: '127.0.0.1', netmask: '8', scope: 'local' }],
  counters: countersOf(0, 0),
  hwaddr: '',
  host_name: '',
  mtu: 65_536,
  state: 'up',
  type: 'loopback',
};

function networkOf(instance: Instance, seed: number, received: number, sent: number) {
  const nics = nicsOf(instance, seed).map(({ name, hwaddr, hostName, address }, index) => {
    const nic = {
      addresses: address === undefined ? [] : [{ family: 'inet', address, netmask: '24', scope: 'global' }],
      counters: index === 0 ? countersOf(received, sent) : countersOf(0, 0),
      hwaddr,
      host_name: hostName,
      mtu: 1500,
      state: 'up',
      type: 'broadcast',
    };
    return [name, nic] as const;
  });
  return { ...Object.fromEntries(nics), lo: loopback };
}

function disksOf(instance: Instance, { seed, clock, pools, world: { version } }: StateContext) {
  const hasUsage = isMeasured(instance, pools.find(instance.pool)?.driver);
  if (!hasUsage && version.omitsUnmeasuredDisks) return {};
  const total = limitsOf(instance, seed).disk ?? 0;
  const bytes = Math.min(rootDiskBytes(instance, seed, clock.nowMs()), total || Infinity);
  return { root: { usage: hasUsage ? bytes : version.unmeasuredDiskUsage, total } };
}

/** `GET /1.0/instances/{name}/state`, without the CPU time. */
export function apiState(instance: Instance, context: StateContext) {
  const { seed, clock } = context;
  const { status, project, name } = instance;
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/state`));
  const runs = isUp(instance);
  const valueOf = (series: SeriesName): number =>
    runs ? seriesValue(instance, seed, series, clock.nowMs()) : 0;
  const usage = runs ? memoryBytes(instance, seed, clock.nowMs()) : 0;
  const swap = valueOf('swapBytes');
  return {
    status,
    status_code: instanceStatusCodes[status],
    disk: disksOf(instance, context),
    pid: runs ? 2000 + Math.floor(random() * 60_000) : 0,
    processes: valueOf('processes'),
    memory: { usage, usage_peak: usage, swap_usage: swap, swap_usage_peak: swap },
    network: runs
      ? networkOf(instance, seed, valueOf('receivedBytesPerSecond'), valueOf('sentBytesPerSecond'))
      : null,
  };
}
