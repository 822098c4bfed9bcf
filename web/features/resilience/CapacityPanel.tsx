import { useState } from 'react';
import type { MemberCapacity } from '~features/resilience/wire/resilience.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { CapacityChart } from './CapacityChart.tsx';
import { CapacityTable } from './CapacityTable.tsx';

const VIEWS = ['chart', 'table'] as const;
const LABELS = { chart: 'Chart', table: 'Table' };

export function CapacityPanel({ capacity }: { capacity: readonly MemberCapacity[] }) {
  const [view, setView] = useState<(typeof VIEWS)[number]>('chart');
  return (
    <Panel
      title="Memory capacity"
      tools={
        <Choice
          label="View"
          options={VIEWS}
          labels={LABELS}
          selected={view}
          onSelect={(choice) => setView(choice)}
          className="ml-auto"
        />
      }
    >
      {view === 'chart' ? <CapacityChart capacity={capacity} /> : <CapacityTable capacity={capacity} />}
    </Panel>
  );
}
