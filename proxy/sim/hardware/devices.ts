import { hexDigits, serial, seededUuid } from '../random.ts';
import type { Random } from '../random.ts';
import { kernelVersion } from './host.ts';
import type { Host } from './host.ts';

const device = (
  pci_address: string,
  driver: string,
  [vendor, vendor_id, product, product_id]: readonly [string, string, string, string],
) => ({
  pci_address,
  driver,
  driver_version: kernelVersion,
  numa_node: 0,
  vendor,
  vendor_id,
  product,
  product_id,
});

const usb = device('0000:00:14.0', 'xhci_hcd', [
  'Intel Corporation',
  '8086',
  'C620 USB 3.0 Controller',
  'a1af',
]);
const sata = device('0000:00:17.0', 'ahci', ['Intel Corporation', '8086', 'C620 SATA Controller', 'a182']);
const nvme = ['0000:57:00.0', '0000:58:00.0'].map((address) =>
  device(address, 'nvme', ['Samsung Electronics Co Ltd', '144d', 'NVMe SSD Controller PM9A1', 'a80a']),
);

/** The `network`, `gpu`, `storage`, `usb` and `pci` fields of `GET /1.0/resources`. */
export function devicesOf(host: Host) {
  const [network, gpu, disks] = [networkCards(host), graphicsCards(host), disksOf(host)];
  const others = [...network, ...gpu].map(({ pci_address, driver, vendor, vendor_id, product, product_id }) =>
    device(pci_address, driver, [vendor, vendor_id, product, product_id]),
  );
  const pci = [usb, sata, ...nvme, ...others].map((each, iommu_group) => ({ ...each, iommu_group, vpd: {} }));
  return {
    gpu: { cards: gpu, total: gpu.length },
    network: { cards: network, total: network.length },
    // `total` includes partitions.
    storage: { disks, total: disks.reduce((sum, { partitions }) => sum + 1 + partitions.length, 0) },
    usb: { devices: [keyboard], total: 1 },
    pci: { devices: pci, total: pci.length },
  };
}

/** The virtual keyboard of the baseboard management controller. `speed` is in Mbit/s. */
const keyboard = {
  bus_address: 1,
  device_address: 3,
  interfaces: [
    {
      class: 'Human Interface Device',
      class_id: 3,
      subclass: 'Boot Interface Subclass',
      subclass_id: 1,
      driver: 'usbhid',
      driver_version: kernelVersion,
      number: 0,
    },
  ],
  vendor: 'American Megatrends, Inc.',
  vendor_id: '046b',
  product: 'Virtual Keyboard and Mouse',
  product_id: 'ff10',
  speed: 12,
};

/**
 * Generates two onboard ports and two high-speed ports, plus an InfiniBand port on hosts with GPUs. The
 * second onboard port is unplugged, and the second high-speed port is down on a quarter of hosts. Speeds are
 * in Mbit/s, and 0 means no link.
 */
function networkCards({ gpus, randomFor }: Host) {
  const random = randomFor('network');
  const card = (id: string, base: ReturnType<typeof device>, speed: number, protocol = 'ethernet') => ({
    ...base,
    firmware_version: '14.32.1010',
    sriov: { current_vfs: 0, maximum_vfs: 8, vfs: [] },
    ports: [
      {
        id,
        address: ['b0:4f:13', ...Array.from({ length: 3 }, () => serial(random, 2, hexDigits))].join(':'),
        port: 0,
        protocol,
        port_type: 'other',
        transceiver_type: 'internal',
        auto_negotiation: true,
        link_detected: speed > 0,
        ...(speed > 0 ? { link_speed: speed, link_duplex: 'full' } : {}),
        ...(protocol === 'infiniband' ? { infiniband: { issm_name: 'issm0', verb_name: 'uverbs0' } } : {}),
      },
    ],
  });
  const onBoard = ['Broadcom Inc. and subsidiaries', '14e4', 'NetXtreme BCM5720 Gigabit', '165f'] as const;
  const fast = ['Mellanox Technologies', '15b3', 'MT27710 Family [ConnectX-4 Lx]', '1015'] as const;
  const fabric = ['Mellanox Technologies', '15b3', 'MT28908 Family [ConnectX-6]', '101b'] as const;
  return [
    card('eno1', device('0000:04:00.0', 'tg3', onBoard), 1000),
    card('eno2', device('0000:04:00.1', 'tg3', onBoard), 0),
    card('enp59s0f0', device('0000:3b:00.0', 'mlx5_core', fast), 25_000),
    card('enp59s0f1', device('0000:3b:00.1', 'mlx5_core', fast), random() < 0.25 ? 0 : 25_000),
    ...(gpus > 0
      ? [card('ibp175s0', device('0000:af:00.0', 'mlx5_core', fabric), 100_000, 'infiniband')]
      : []),
  ];
}

function graphicsCards({ gpus, randomFor }: Host) {
  const random = randomFor('gpu');
  const profile = 'num_heads=4, frl_config=60, framebuffer=4096M, max_resolution=7680x4320, max_instance=6';
  return Array.from({ length: gpus }, (_, index) => ({
    ...device(`0000:c${index}:00.0`, 'nvidia', ['NVIDIA Corporation', '10de', 'GA102GL [A10]', '2236']),
    driver_version: '550.90.07',
    drm: {
      id: index,
      card_name: `card${index}`,
      card_device: `226:${index}`,
      render_name: `renderD${128 + index}`,
    },
    nvidia: {
      brand: 'NVIDIA',
      model: 'NVIDIA A10',
      architecture: '8.6',
      cuda_version: '12.4',
      nvrm_version: '550.90.07',
      uuid: `GPU-${seededUuid(random)}`,
      card_name: `nvidia${index}`,
    },
    mdev: {
      'nvidia-592': {
        api: 'vfio-pci',
        available: 6,
        name: 'NVIDIA A10-4Q',
        description: profile,
        devices: [],
      },
    },
    sriov: { current_vfs: 0, maximum_vfs: 32, vfs: [] },
  }));
}

const mebibyte = 2 ** 20;

/** Sizes are in bytes. */
type Disk = {
  type: string;
  pci_address: string;
  model: string;
  size: number;
  rpm: number;
  partitions: number[];
};

const systemDisk = { model: 'INTEL SSDSC2KB48', size: 480_103_981_056, rpm: 0 };
const hardDisk = { model: 'ST8000NM000A-2KE', size: 8_001_563_222_016, rpm: 7200 };
const stick = { model: 'Ultra Fit', size: 30_765_219_840, rpm: 1 };

/**
 * Two NVMe disks for the local pool and two system SSDs. Some hosts also have hard disks for the shared pool,
 * or a USB stick.
 */
function disksOf({ poolDisk, hardDisks, randomFor }: Host) {
  const random = randomFor('disks');
  const onSata = { type: 'sata', pci_address: sata.pci_address };
  const system = {
    ...onSata,
    ...systemDisk,
    partitions: [512 * mebibyte, systemDisk.size - 1024 * mebibyte],
  };
  return [
    ...nvme.map(({ pci_address }, index) =>
      diskOf(random, `nvme${index}n1`, [259, index * 2], {
        ...poolDisk,
        type: 'nvme',
        pci_address,
        rpm: 0,
        partitions: [poolDisk.size - 2 * mebibyte],
      }),
    ),
    ...[
      system,
      system,
      ...Array.from({ length: hardDisks }, () => ({ ...onSata, ...hardDisk, partitions: [] })),
      ...(random() < 0.15 ? [{ type: 'usb', pci_address: usb.pci_address, ...stick, partitions: [] }] : []),
    ].map((disk, index) => diskOf(random, `sd${'abcdefg'.charAt(index)}`, [8, index * 16], disk)),
  ];
}

function diskOf(random: Random, id: string, [major, minor]: readonly [number, number], disk: Disk) {
  const { type, partitions, ...fields } = disk;
  const serialNumber = serial(random, 12);
  return {
    id,
    device: `${major}:${minor}`,
    device_id: `${type}-${serialNumber}`,
    ...fields,
    type,
    serial: serialNumber,
    firmware_version: '1.00',
    block_size: 512,
    read_only: false,
    removable: type === 'usb',
    numa_node: 0,
    partitions: partitions.map((size, index) => ({
      id: `${id}${type === 'nvme' ? 'p' : ''}${index + 1}`,
      device: `${major}:${minor + index + 1}`,
      partition: index + 1,
      read_only: false,
      size,
    })),
  };
}
