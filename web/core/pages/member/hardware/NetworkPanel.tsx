import type { Hardware } from '~wire/hardware.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { formatCount, formatMegabits } from '#web/lib/text/units.ts';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { CellLines, CellText } from '../CellText.tsx';
import { idsOf, joinParts, busAddressOf, productOf } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';

type Card = NonNullable<Hardware['network']>['cards'][number];
type Port = Card['ports'][number];

/** Shows one row per port, and one row for each card without ports. */
export function NetworkPanel({ network }: { network: Hardware['network'] }) {
  if (network === null || network.cards.length === 0) {
    return <EmptyHardwarePanel title="Network cards" reported={network !== null} />;
  }
  const rows = network.cards.flatMap((card): { card: Card; port: Port | null }[] =>
    card.ports.length === 0 ? [{ card, port: null }] : card.ports.map((port) => ({ card, port })),
  );
  return (
    <Panel title="Network cards" count={formatCount(network.cards.length)}>
      <DataTable
        label="Network cards"
        rows={rows}
        keyOf={({ card, port }, index) => `${card.pci_address} ${port?.id} ${index}`}
        columns={[
          {
            head: 'Port',
            cell: ({ port }) => <CellLines text={joinParts(port?.id)} details={[joinParts(port?.address)]} />,
          },
          { head: 'Link', cell: ({ port }) => <LinkState port={port} /> },
          {
            head: 'Speed',
            cell: ({ port }) => (
              <CellLines text={speedOf(port)} details={[joinParts(...(port?.supported_modes ?? []))]} />
            ),
          },
          {
            head: 'Type',
            cell: ({ port }) => (
              <CellLines
                text={joinParts(port?.port_type, port?.protocol)}
                details={[
                  joinParts(port?.transceiver_type && `${port.transceiver_type} transceiver`),
                  joinParts(...(port?.supported_ports ?? [])),
                  port?.infiniband && joinParts(...Object.values(port.infiniband)),
                ]}
              />
            ),
          },
          { head: 'Card', cell: ({ card }) => <CellLines text={productOf(card)} details={[idsOf(card)]} /> },
          {
            head: 'Driver',
            cell: ({ card }) => (
              <CellLines
                text={joinParts(card.driver, card.driver_version)}
                details={[card.firmware_version && `firmware ${card.firmware_version}`]}
              />
            ),
          },
          {
            head: 'Address',
            cell: ({ card }) => <CellLines text={busAddressOf(card)} details={[formatNumaNode(card)]} />,
          },
          { head: 'Virtual functions', cell: ({ card }) => <VirtualFunctions sriov={card.sriov} /> },
        ]}
      />
    </Panel>
  );
}

export const formatNumaNode = ({ numa_node }: { numa_node: number | null }): string | null =>
  numa_node === null ? null : `NUMA node ${numa_node}`;

function LinkState({ port }: { port: Port | null }) {
  if (port === null || port.link_detected === null) return <CellText text={null} />;
  const [shape, word] = port.link_detected ? (['online', 'up'] as const) : (['offline', 'down'] as const);
  return (
    <span className="flex items-center gap-2">
      <StatusShape shape={shape} className="size-3" />
      {word}
    </span>
  );
}

/** Formats the speed and duplex mode. Returns null if the link is down or its speed is unknown. */
function speedOf(port: Port | null): string | null {
  if (port === null || port.link_detected === false || port.link_speed === null || port.link_speed === 0) {
    return null;
  }
  const fixed = port.auto_negotiation === false ? 'auto-negotiation off' : null;
  return joinParts(formatMegabits(port.link_speed), port.link_duplex, fixed);
}

export function VirtualFunctions({ sriov }: { sriov: Card['sriov'] }) {
  if (sriov === null || sriov.maximum_vfs === null) return <CellText text={null} />;
  return (
    <>
      {formatCount(sriov.current_vfs ?? 0)} of {formatCount(sriov.maximum_vfs)}
    </>
  );
}
