/** The USB and PCI device lists are long and rarely needed, so they start collapsed. */

import { type ReactNode, useState } from 'react';
import type { Hardware } from '~wire/hardware.ts';
import { formatCount, formatMegabits } from '#web/lib/text/units.ts';
import { DataTable } from '#web/ui/DataTable.tsx';
import { CellLines, CellText } from '../CellText.tsx';
import { joinParts, productOf } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';

export function UsbPanel({ usb }: { usb: Hardware['usb'] }) {
  if (usb === null || usb.devices.length === 0)
    return <EmptyHardwarePanel title="USB devices" reported={usb !== null} />;
  return (
    <CollapsiblePanel title="USB devices" count={usb.devices.length}>
      <DataTable
        label="USB devices"
        rows={usb.devices}
        keyOf={(_device, index) => String(index)}
        columns={[
          {
            head: 'Address',
            cell: (device) => `${device.bus_address ?? '?'}:${device.device_address ?? '?'}`,
          },
          { head: 'Device', cell: (device) => <CellText text={productOf(device)} /> },
          {
            head: 'IDs',
            cell: (device) => <CellText text={joinParts(device.vendor_id, device.product_id)} />,
          },
          {
            head: 'Speed',
            numeric: true,
            cell: ({ speed }) => <CellText text={speed && formatMegabits(speed)} />,
          },
          {
            head: 'Interfaces',
            cell: ({ interfaces }) => (
              <CellText
                text={interfaces
                  .map((each) => joinParts(each.class, each.subclass, each.driver && `(${each.driver})`))
                  .filter((label) => label !== null)
                  .join(', ')}
              />
            ),
          },
        ]}
      />
    </CollapsiblePanel>
  );
}

export function PciPanel({ pci }: { pci: Hardware['pci'] }) {
  if (pci === null || pci.devices.length === 0)
    return <EmptyHardwarePanel title="PCI devices" reported={pci !== null} />;
  return (
    <CollapsiblePanel title="PCI devices" count={pci.devices.length}>
      <DataTable
        label="PCI devices"
        rows={pci.devices}
        keyOf={({ pci_address }, index) => `${pci_address} ${index}`}
        columns={[
          { head: 'Address', cell: (device) => <CellText text={joinParts(device.pci_address)} /> },
          {
            head: 'Device',
            cell: (device) => (
              <CellLines
                text={joinParts(device.vpd?.product_name) ?? productOf(device)}
                details={[joinParts(device.vpd?.product_name) && productOf(device), formatVpd(device)]}
              />
            ),
          },
          {
            head: 'IDs',
            cell: (device) => <CellText text={joinParts(device.vendor_id, device.product_id)} />,
          },
          {
            head: 'Driver',
            cell: (device) => <CellText text={joinParts(device.driver, device.driver_version)} />,
          },
          { head: 'IOMMU group', numeric: true, cell: ({ iommu_group }) => iommu_group ?? '–' },
          { head: 'NUMA node', numeric: true, cell: ({ numa_node }) => numa_node ?? '–' },
        ]}
      />
    </CollapsiblePanel>
  );
}

type PciDevice = NonNullable<Hardware['pci']>['devices'][number];

/** Formats the device's vital product data (VPD), such as `PN 71-11, SN 1234`. */
const formatVpd = ({ vpd }: PciDevice): string =>
  Object.entries(vpd?.entries ?? {})
    .map(([key, value]) => `${key} ${value}`)
    .join(', ');

/** Renders its children only while expanded. */
function CollapsiblePanel({ title, count, children }: { title: string; count: number; children: ReactNode }) {
  const [open, setOpen] = useState(false);
  return (
    <details
      onToggle={(event) => setOpen(event.currentTarget.open)}
      className="rounded-md border border-line bg-surface"
    >
      <summary className="px-5 py-2.5">
        <h2 className="inline text-base font-semibold">{title}</h2>
        <span className="ml-2 text-faint">{formatCount(count)}</span>
      </summary>
      {open && <div className="border-t border-line">{children}</div>}
    </details>
  );
}
