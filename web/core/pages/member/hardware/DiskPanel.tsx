import type { ReactNode } from 'react';
import type { Hardware } from '~wire/hardware.ts';
import { formatBytes, formatCount } from '#web/lib/text/units.ts';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CellLines, CellText } from '../CellText.tsx';
import { type Disk, diskKind, joinParts, busAddressOf } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';
import { formatNumaNode } from './NetworkPanel.tsx';

export function DiskPanel({ storage, tools }: { storage: Hardware['storage']; tools?: ReactNode }) {
  if (storage === null || storage.disks.length === 0)
    return <EmptyHardwarePanel title="Disks" reported={storage !== null} />;
  const total = storage.disks.reduce((sum, { size }) => sum + (size ?? 0), 0);
  return (
    <Panel
      title="Disks"
      count={`${formatCount(storage.disks.length)}, ${formatBytes(total)} total`}
      tools={tools}
    >
      <DataTable
        label="Disks"
        rows={storage.disks}
        keyOf={({ id }, index) => `${id} ${index}`}
        columns={[
          {
            head: 'Disk',
            cell: ({ id, device }) => (
              <CellLines text={joinParts(id)} details={[device && `device ${device}`]} />
            ),
          },
          {
            head: 'Model',
            cell: (disk) => (
              <CellLines
                text={joinParts(disk.model)}
                details={[
                  joinParts(
                    disk.serial && `serial ${disk.serial}`,
                    disk.firmware_version && `firmware ${disk.firmware_version}`,
                  ),
                  disk.device_id.includes(disk.wwn) ? null : joinParts(disk.wwn),
                ]}
              />
            ),
          },
          { head: 'Type', cell: (disk) => <CellText text={diskKind(disk)} /> },
          {
            head: 'Size',
            numeric: true,
            cell: ({ size, block_size }) => (
              <CellLines
                text={size && formatBytes(size)}
                details={[block_size && `block size ${formatBytes(block_size)}`]}
              />
            ),
          },
          { head: 'Partitions', cell: (disk) => <Partitions disk={disk} /> },
          {
            head: 'Location',
            cell: (disk) => (
              <CellLines
                text={joinParts(disk.device_path) ?? busAddressOf(disk)}
                details={[joinParts(disk.device_id), formatNumaNode(disk)]}
              />
            ),
          },
        ]}
      />
    </Panel>
  );
}

function Partitions({ disk }: { disk: Disk }) {
  const marks = [disk.read_only === true && 'read-only', disk.removable === true && 'removable'].filter(
    (mark) => mark !== false,
  );
  return (
    <>
      {disk.partitions.length === 0 ? (
        <span className="text-faint">none</span>
      ) : (
        <ul>
          {disk.partitions.map(({ id, size, read_only }, index) => (
            <li key={index} className="whitespace-nowrap">
              <UntrustedText text={id} />{' '}
              <span className="text-soft">{size === null ? '' : formatBytes(size)}</span>
              {read_only === true && <span className="text-faint"> read-only</span>}
            </li>
          ))}
        </ul>
      )}
      {marks.length > 0 && <span className="block text-sm text-faint">{marks.join(', ')}</span>}
    </>
  );
}
