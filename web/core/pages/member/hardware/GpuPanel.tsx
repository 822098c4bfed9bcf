import type { Hardware } from '~wire/hardware.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CellLines, CellText } from '../CellText.tsx';
import { idsOf, joinParts, busAddressOf, productOf } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';
import { VirtualFunctions, formatNumaNode } from './NetworkPanel.tsx';

export function GpuPanel({ gpu }: { gpu: Hardware['gpu'] }) {
  if (gpu === null || gpu.cards.length === 0)
    return <EmptyHardwarePanel title="Graphics cards" reported={gpu !== null} />;
  return (
    <Panel title="Graphics cards" count={formatCount(gpu.cards.length)}>
      <DataTable
        label="Graphics cards"
        rows={gpu.cards}
        keyOf={({ pci_address }, index) => `${pci_address} ${index}`}
        columns={[
          {
            head: 'Card',
            cell: (card) => (
              <CellLines
                text={joinParts(card.nvidia?.model) ?? productOf(card)}
                details={[card.nvidia && productOf(card), idsOf(card), joinParts(card.nvidia?.uuid)]}
              />
            ),
          },
          { head: 'Driver', cell: (card) => <CellText text={joinParts(card.driver, card.driver_version)} /> },
          {
            head: 'CUDA',
            cell: ({ nvidia }) => (
              <CellLines
                text={nvidia && joinParts(nvidia.cuda_version)}
                details={
                  nvidia === null
                    ? []
                    : [
                        joinParts(nvidia.brand, nvidia.architecture && `compute ${nvidia.architecture}`),
                        nvidia.nvrm_version && `NVRM ${nvidia.nvrm_version}`,
                      ]
                }
              />
            ),
          },
          {
            head: 'Devices',
            cell: ({ drm, nvidia }) => (
              <CellLines
                text={drm && joinParts(drm.card_name, drm.render_name, drm.control_name)}
                details={[joinParts(drm?.card_device), joinParts(nvidia?.card_name)]}
              />
            ),
          },
          {
            head: 'Address',
            cell: (card) => <CellLines text={busAddressOf(card)} details={[formatNumaNode(card)]} />,
          },
          { head: 'Virtual functions', cell: ({ sriov }) => <VirtualFunctions sriov={sriov} /> },
          { head: 'Mediated devices', cell: ({ mdev }) => <MediatedDevices kinds={Object.entries(mdev)} /> },
        ]}
      />
    </Panel>
  );
}

type Card = NonNullable<Hardware['gpu']>['cards'][number];

/** Lists the card's mediated device (mdev) types. Collapsed because there can be dozens. */
function MediatedDevices({ kinds }: { kinds: readonly [string, Card['mdev'][string]][] }) {
  if (kinds.length === 0) return <CellText text={null} />;
  return (
    <details>
      <summary className="whitespace-nowrap text-soft hover:text-ink">
        {kinds.length === 1 ? '1 type' : `${formatCount(kinds.length)} types`}
      </summary>
      <ul className="flex flex-col gap-1 pt-1">
        {kinds.map(([id, { name, description, available, devices }]) => (
          <li key={id}>
            <UntrustedText text={joinParts(id, name) ?? id} />
            <span className="text-soft">
              {available !== null && `: ${formatCount(available)} available`}
              {devices.length > 0 && `, ${formatCount(devices.length)} in use`}
            </span>
            <span className="block text-sm text-faint">
              <UntrustedText text={description} />
            </span>
          </li>
        ))}
      </ul>
    </details>
  );
}
