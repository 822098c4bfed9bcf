/**
 * A member's hardware, with LXD's field names. Sizes are in bytes, frequencies in MHz and link speeds in
 * Mbit/s. A missing or invalid field becomes '' (strings) or null instead of failing the parse. Source: `GET
 * /1.0/resources`, API extensions `resources`, `resources_v2`, `resources_system` and related ones.
 */

import * as z from 'zod/mini';

/** A non-negative quantity. The upper bound rejects unsigned underflows, which arrive as values near 2^64. */
export const Amount = z.number().check(z.refine((value) => value >= 0 && value < 2 ** 63));

type HardwareFields = {
  text: z.ZodMiniType<string>;
  number: z.ZodMiniType<number | null>;
  flag: z.ZodMiniType<boolean | null>;
  list: <T>(item: z.ZodMiniType<T>) => z.ZodMiniType<T[]>;
  maybe: <T>(part: z.ZodMiniType<T>) => z.ZodMiniType<T | null>;
  map: <T>(value: z.ZodMiniType<T>) => z.ZodMiniType<Record<string, T>>;
};

/** Takes the schemas of the fields, because the history must not replace an invalid value. */
export function hardwareSchema({ text, number, flag, list, maybe, map }: HardwareFields) {
  const CpuThread = z.object({ id: number, thread: number, numa_node: number, online: flag, isolated: flag });
  const CpuCore = z.object({
    core: number,
    die: number,
    frequency: number,
    threads: list(CpuThread),
    /** Requires the Incus API extension `resources_cpu_flags`. */
    flags: list(z.string()),
  });
  const CpuSocket = z.object({
    socket: number,
    name: text,
    vendor: text,
    frequency: number,
    frequency_minimum: number,
    frequency_turbo: number,
    cache: list(z.object({ level: number, type: text, size: number })),
    cores: list(CpuCore),
  });

  const MemoryNode = z.object({
    numa_node: number,
    used: number,
    total: number,
    hugepages_used: number,
    hugepages_total: number,
  });

  const device = {
    driver: text,
    driver_version: text,
    vendor: text,
    vendor_id: text,
    product: text,
    product_id: text,
    numa_node: number,
    pci_address: text,
  };
  /** Only the SR-IOV counts are kept, because each virtual function is itself a card. */
  const sriov = maybe(z.object({ current_vfs: number, maximum_vfs: number }));

  /**
   * A virtual GPU profile, keyed by the ID used in a device's `mdev` option. API extension
   * `resources_gpu_mdev`.
   */
  const MediatedDevice = z.object({
    api: text,
    name: text,
    description: text,
    available: number,
    /** UUIDs of the devices in use. */
    devices: list(z.string()),
  });

  const GpuCard = z.object({
    ...device,
    usb_address: text,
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
    mdev: map(MediatedDevice),
    sriov,
  });

  const NetworkPort = z.object({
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
    supported_modes: list(z.string()),
    supported_ports: list(z.string()),
    infiniband: maybe(z.object({ issm_name: text, mad_name: text, verb_name: text })),
  });
  const NetworkCard = z.object({
    ...device,
    firmware_version: text,
    usb_address: text,
    ports: list(NetworkPort),
    sriov,
  });

  const Disk = z.object({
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

  const UsbDevice = z.object({
    bus_address: number,
    device_address: number,
    vendor: text,
    vendor_id: text,
    product: text,
    product_id: text,
    speed: number,
    interfaces: list(
      z.object({ class: text, subclass: text, driver: text, driver_version: text, number: number }),
    ),
  });

  const PciDevice = z.object({
    ...device,
    iommu_group: number,
    /** Vital product data, such as part and serial numbers, keyed by two-letter codes. */
    vpd: maybe(z.object({ product_name: text, entries: map(z.string()) })),
  });

  return z.object({
    cpu: maybe(z.object({ architecture: text, sockets: list(CpuSocket), total: number })),
    memory: maybe(
      z.object({
        nodes: list(MemoryNode),
        hugepages_total: number,
        hugepages_used: number,
        hugepages_size: number,
        used: number,
        total: number,
      }),
    ),
    gpu: maybe(z.object({ cards: list(GpuCard), total: number })),
    network: maybe(z.object({ cards: list(NetworkCard), total: number })),
    storage: maybe(z.object({ disks: list(Disk), total: number })),
    usb: maybe(z.object({ devices: list(UsbDevice), total: number })),
    pci: maybe(z.object({ devices: list(PciDevice), total: number })),
    system: maybe(
      z.object({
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
      }),
    ),
  });
}

export const Hardware = hardwareSchema({
  text: z.catch(z.string(), ''),
  number: z.catch(z.nullable(Amount), null),
  flag: z.catch(z.nullable(z.boolean()), null),
  // Drops invalid items instead of rejecting the whole list.
  list: (item) =>
    z.catch(z.array(item), ({ input }: { input?: unknown } = {}) =>
      (Array.isArray(input) ? input : []).flatMap((each) => {
        const read = z.safeParse(item, each);
        return read.success ? [read.data] : [];
      }),
    ),
  maybe: (part) => z.catch(z.nullable(part), null),
  map: (value) => z.catch(z.record(z.string(), value), {}),
});
export type Hardware = z.infer<typeof Hardware>;
