import { hashOf } from '../random.ts';
import type { Instance } from './instance.ts';
import { settingsOf } from './settings.ts';

/** `name` is the guest's name for the interface, and `hostName` is the name of the link's other end. */
export type Nic = { name: string; hwaddr: string; hostName: string; address: string | undefined };

/** Generating an instance's settings is too slow to repeat for thousands of instances on each request. */
const nicsCache = new WeakMap<Instance, Nic[]>();

/** The first NIC carries all of the instance's traffic. */
export function nicsOf(instance: Instance, seed: number): Nic[] {
  const cached = nicsCache.get(instance);
  if (cached) return cached;
  const { config, expanded_devices } = settingsOf(instance, seed);
  const isVm = instance.type === 'virtual-machine';
  const nics = Object.entries(expanded_devices)
    .filter(([, { type }]) => type === 'nic')
    .map(([key, device], index): Nic => {
      const digits = hashOf(`${seed}/${instance.id}/${key}`).toString(16).padStart(8, '0');
      const generatedAddress = `10.10.${Math.floor(instance.id / 250)}.${2 + (instance.id % 250)}`;
      return {
        // The kernel of a VM names an interface after its PCI slot.
        name: isVm ? `enp${5 + index}s0` : (device['name'] ?? key),
        hwaddr: device['hwaddr'] ?? config[`volatile.${key}.hwaddr`] ?? '',
        hostName: `${isVm ? 'tap' : 'veth'}${digits}`,
        address: device['ipv4.address'] ?? (index === 0 ? generatedAddress : undefined),
      };
    });
  nicsCache.set(instance, nics);
  return nics;
}
