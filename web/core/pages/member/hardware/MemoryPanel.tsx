import type { Hardware } from '~wire/hardware.ts';
import { Fact, FactList, Unknown } from '#web/core/components/FactList.tsx';
import { formatBytes, formatCount } from '#web/lib/text/units.ts';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { LastKnownNote } from '../last-known.tsx';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';

/** Shows the huge pages, and the memory of each NUMA node. Used memory excludes the page cache. */
export function MemoryPanel({ memory, atMs }: { memory: Hardware['memory']; atMs: number | null }) {
  if (memory === null || memory.total === null) return <EmptyHardwarePanel title="Memory" />;
  const { total, nodes } = memory;
  return (
    <Panel title="Memory" count={formatBytes(total)}>
      <LastKnownNote poll="resources" atMs={atMs} />
      <FactList>
        <Fact label="Huge pages">
          <HugePages
            total={memory.hugepages_total}
            used={memory.hugepages_used}
            size={memory.hugepages_size}
          />
        </Fact>
      </FactList>
      {nodes.length > 1 && (
        <DataTable
          label="Memory by NUMA node"
          rows={nodes}
          keyOf={(_node, index) => String(index)}
          columns={[
            { head: 'NUMA node', cell: ({ numa_node }) => numa_node ?? <Unknown /> },
            { head: 'Used', numeric: true, cell: (node) => bytes(node.used) },
            { head: 'Total', numeric: true, cell: (node) => bytes(node.total) },
            { head: 'Huge pages used', numeric: true, cell: (node) => bytes(node.hugepages_used) },
            { head: 'Huge pages', numeric: true, cell: (node) => bytes(node.hugepages_total) },
          ]}
        />
      )}
    </Panel>
  );
}

const bytes = (value: number | null) => (value === null ? <Unknown /> : formatBytes(value));

/** All values are in bytes, not page counts. */
type HugePagesProps = { total: number | null; used: number | null; size: number | null };

function HugePages({ total, used, size }: HugePagesProps) {
  if (total === null) return <Unknown />;
  const each = size === null || size === 0 ? '' : ` (page size ${formatBytes(size)})`;
  if (total === 0) return <>none{each}</>;
  const pages = size === null || size === 0 ? '' : `${formatCount(Math.round(total / size))} pages, `;
  return (
    <>
      {pages}
      {formatBytes(used ?? 0)} of {formatBytes(total)} used{each}
    </>
  );
}
