import { describe, expect, it } from 'vitest';
import { withoutLaterFields } from '../differences.ts';
import { outcomeOf, read } from '../responses.ts';
import { Resources } from '../shapes/resources/resources.ts';
import { firstOf, TRUSTED, type Caller, type Subject } from '../subject.ts';

const PATH = '/1.0/resources';

export function resourceChecks(subject: () => Subject): void {
  const readMachine = async (member: string, caller: Caller, path: string) => {
    const { as, has } = subject();
    const answer = await read(as(caller, member), path);
    return Resources.parse(has('later-fields') ? withoutLaterFields(answer, 'resources') : answer);
  };
  const machineOf = (member: string, caller: Caller = 'restricted') => readMachine(member, caller, PATH);

  describe("a member's host", () => {
    it.each(TRUSTED)('reports its CPU and memory to %s', async (caller) => {
      for (const name of subject().cluster.memberNames) {
        const { cpu, memory } = await machineOf(name, caller);
        const threads = cpu.sockets.flatMap((socket) => socket.cores.flatMap((core) => core.threads));
        expect(threads).toHaveLength(cpu.total);
        expect(memory.used).toBeGreaterThan(0);
        expect(memory.used).toBeLessThan(memory.total);
      }
    });

    it('counts its cards, disks and devices', async () => {
      const { gpu, network, storage, usb, pci } = await machineOf(firstOf(subject().cluster.memberNames));
      // Virtual functions, ports and partitions may count too.
      expect(gpu.total).toBeGreaterThanOrEqual(gpu.cards.length);
      expect(network.total).toBeGreaterThanOrEqual(network.cards.length);
      expect(storage.total).toBeGreaterThanOrEqual(storage.disks.length);
      expect(usb.total).toBe(usb.devices.length);
      expect(pci.total).toBe(pci.devices.length);
    });

    it('reports load and CPU capabilities only in Incus', async () => {
      const { load, cpu } = await machineOf(firstOf(subject().cluster.memberNames));
      const [core] = cpu.sockets.flatMap((socket) => socket.cores);
      const isIncus = subject().cluster.product === 'incus';
      expect(load !== undefined).toBe(isIncus);
      expect(core?.flags !== undefined).toBe(isIncus);
    });

    it('is the same when requested through another member', async () => {
      const { cluster, as } = subject();
      const asked = firstOf(cluster.memberNames);
      for (const target of cluster.memberNames) {
        const path = `${PATH}?target=${encodeURIComponent(target)}`;
        const { cpu, storage } = await readMachine(asked, 'restricted', path);
        const own = await machineOf(target);
        expect(cpu).toEqual(own.cpu);
        expect(storage).toEqual(own.storage);
      }
      expect(await outcomeOf(as('restricted'), `${PATH}?target=nobody`)).toBe('404 Cluster member not found');
    });
  });
}
