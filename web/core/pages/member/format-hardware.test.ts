import { describe, expect, it } from 'vitest';
import {
  type Socket,
  frequencyRangeOf,
  countSocket,
  diskKind,
  flagsOf,
  joinParts,
  productOf,
  idsOf,
  busAddressOf,
} from './format-hardware.ts';

const core = (differs: Partial<Socket['cores'][number]> = {}): Socket['cores'][number] => ({
  core: 0,
  die: 0,
  frequency: 2400,
  threads: [
    { id: 0, thread: 0, numa_node: 0, online: true, isolated: false },
    { id: 1, thread: 1, numa_node: 1, online: false, isolated: true },
  ],
  flags: [],
  ...differs,
});

describe('hardware labels', () => {
  it.each([
    [['ACME', '', 'X1'], 'ACME X1'],
    [['Not Specified', 'To Be Filled By O.E.M.', null, undefined], null],
    [['System manufacturer', 'System Product Name', 'N/A', '0123456789'], null],
    [[0, 'B'], '0 B'],
  ])('join the meaningful parts of %j', (parts, text) => {
    expect(joinParts(...parts)).toBe(text);
  });

  it('include the vendor only once', () => {
    expect(productOf({ vendor: 'Intel', product: 'Intel 82599' })).toBe('Intel 82599');
    expect(productOf({ vendor: 'Intel', product: '82599' })).toBe('Intel 82599');
    expect(productOf({ vendor: '', product: '' })).toBeNull();
  });

  it('show device IDs, and the PCI or else the USB address', () => {
    expect(idsOf({ vendor_id: '8086', product_id: '1572' })).toBe('8086:1572');
    expect(idsOf({ vendor_id: '', product_id: '' })).toBeNull();
    expect(busAddressOf({ pci_address: '0000:3b:00.0', usb_address: '1:2' })).toBe('0000:3b:00.0');
    expect(busAddressOf({ pci_address: '', usb_address: '1:2' })).toBe('USB 1:2');
    expect(busAddressOf({ pci_address: '', usb_address: '' })).toBeNull();
  });

  it('include the rpm only for spinning disks', () => {
    expect(diskKind({ type: 'nvme', rpm: 0 })).toBe('nvme');
    expect(diskKind({ type: 'virtio', rpm: 1 })).toBe('virtio');
    expect(diskKind({ type: 'sata', rpm: 7200 })).toBe('sata 7,200\u00a0rpm');
  });
});

describe('a CPU socket summary', () => {
  it('counts cores and threads', () => {
    expect(countSocket({ cores: [core(), core()] })).toEqual({
      cores: 2,
      threads: 4,
      online: 2,
      isolated: 2,
      nodes: [
        { node: 0, cpus: '0' },
        { node: 1, cpus: '1' },
      ],
    });
  });

  it('lists the threads of each NUMA node', () => {
    const threads = [0, 1, 2, 3, 16, 17, 9, 11].map((id) => ({
      id,
      thread: 0,
      numa_node: id % 8 > 3 ? null : id < 16 ? 0 : 1,
      online: true,
      isolated: false,
    }));
    expect(countSocket({ cores: [core({ threads: threads.toReversed() })] }).nodes).toEqual([
      { node: 0, cpus: '0-3,9,11' },
      { node: 1, cpus: '16-17' },
    ]);
  });

  it('gives the frequency range of the cores', () => {
    expect(
      frequencyRangeOf({ cores: [core(), core({ frequency: 800 }), core({ frequency: null })] }),
    ).toEqual({
      min: 800,
      max: 2400,
    });
    expect(frequencyRangeOf({ cores: [core({ frequency: 0 })] })).toBeNull();
  });
});

it('lists each CPU flag once', () => {
  const socket = {
    socket: 0,
    name: '',
    vendor: '',
    frequency: null,
    frequency_minimum: null,
    frequency_turbo: null,
    cache: [],
    cores: [core({ flags: ['vmx', 'aes'] }), core({ flags: ['aes'] })],
  };
  expect(flagsOf({ sockets: [socket] })).toEqual(['aes', 'vmx']);
});
