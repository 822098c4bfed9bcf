/**
 * The history record for a member's hardware, stored with kind `hardware` under the member's name. Used
 * memory and current CPU frequencies are always null. Every field has a default, because machines vary widely
 * in the fields they report.
 */

import * as z from 'zod/mini';
import { StoredPart } from './part.ts';

const text = z._default(z.string(), '');
const number = z._default(z.nullable(z.number()), null);
const flag = z._default(z.nullable(z.boolean()), null);
const list = <T extends z.ZodMiniType>(item: T) => z._default(z.array(item), []);
const maybe = <T extends z.ZodMiniType>(part: T) => z._default(z.nullable(part), null);
const byName = <T extends z.ZodMiniType>(value: T) => z._default(z.record(z.string(), value), {});
const texts = list(z.string());

const StoredCpu = z.object({
  architecture: text,
  total: number,
  sockets: list(
    z.object({
      socket: number,
      name: text,
      vendor: text,
      frequency: number,
      frequency_minimum: number,
      frequency_turbo: number,
      cache: list(z.object({ level: number, type: text, size: number })),
      cores: list(
        z.object({
          core: number,
          die: number,
          frequency: number,
          threads: list(
            z.object({ id: number, thread: number, numa_node: number, online: flag, isolated: flag }),
          ),
          flags: texts,
        }),
      ),
    }),
  ),
});

const hugepages = { hugepages_used: number, hugepages_total: number };
const StoredMemory = z.object({
  ...hugepages,
  hugepages_size: number,
  used: number,
  total: number,
  nodes: list(z.object({ ...hugepages, numa_node: number, used: number, total: number })),
});

const driver = { driver: text, driver_version: text };
const maker = { vendor: text, vendor_id: text, product: text, product_id: text };
const onBus = { ...driver, ...maker, numa_node: number, pci_address: text };
const sriov = maybe(z.object({ current_vfs: number, maximum_vfs: number }));

const StoredGpuCard = z.object({
  ...onBus,
  usb_address: text,
  sriov,
  drm: maybe(
    z.object({ id: number, card_name: text, card_device: text, render_name: text, control_name: text }),
  ),
  nvidia: maybe(
    z.object({
      brand: text,
      model: text,
      architecture: text,
      cuda_version: text,
      nvrm_version: text,
      uuid: text,
      card_name: text,
    }),
  ),
  mdev: byName(z.object({ api: text, name: text, description: text, available: number, devices: texts })),
});

const StoredNetworkCard = z.object({
  ...onBus,
  firmware_version: text,
  usb_address: text,
  sriov,
  ports: list(
    z.object({
      id: text,
      address: text,
      port: number,
      protocol: text,
      port_type: text,
      transceiver_type: text,
      auto_negotiation: flag,
      link_detected: flag,
      link_speed: number,
      link_duplex: text,
      supported_modes: texts,
      supported_ports: texts,
      infiniband: maybe(z.object({ issm_name: text, mad_name: text, verb_name: text })),
    }),
  ),
});

const StoredDisk = z.object({
  id: text,
  device: text,
  device_id: text,
  device_path: text,
  model: text,
  serial: text,
  wwn: text,
  type: text,
  firmware_version: text,
  size: number,
  block_size: number,
  rpm: number,
  read_only: flag,
  removable: flag,
  numa_node: number,
  pci_address: text,
  usb_address: text,
  partitions: list(z.object({ id: text, device: text, partition: number, read_only: flag, size: number })),
});

const StoredUsbDevice = z.object({
  ...maker,
  bus_address: number,
  device_address: number,
  speed: number,
  interfaces: list(z.object({ ...driver, class: text, subclass: text, number })),
});

const StoredPciDevice = z.object({
  ...onBus,
  iommu_group: number,
  vpd: maybe(z.object({ product_name: text, entries: byName(z.string()) })),
});

const StoredSystem = z.object({
  uuid: text,
  vendor: text,
  product: text,
  family: text,
  version: text,
  sku: text,
  serial: text,
  type: text,
  firmware: maybe(z.object({ vendor: text, date: text, version: text })),
  chassis: maybe(z.object({ vendor: text, type: text, serial: text, version: text })),
  motherboard: maybe(z.object({ vendor: text, product: text, serial: text, version: text })),
});

export const HardwareFact = z.object({
  part: StoredPart,
  value: z.nullable(
    z.object({
      cpu: maybe(StoredCpu),
      memory: maybe(StoredMemory),
      gpu: maybe(z.object({ cards: list(StoredGpuCard), total: number })),
      network: maybe(z.object({ cards: list(StoredNetworkCard), total: number })),
      storage: maybe(z.object({ disks: list(StoredDisk), total: number })),
      usb: maybe(z.object({ devices: list(StoredUsbDevice), total: number })),
      pci: maybe(z.object({ devices: list(StoredPciDevice), total: number })),
      system: maybe(StoredSystem),
    }),
  ),
});
export type HardwareFact = z.infer<typeof HardwareFact>;
