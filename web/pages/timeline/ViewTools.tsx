import { Choice } from '../../ui/Choice.tsx';
import { FORMS, LANE_CHOICES, type TimelineView } from '../../url/period.ts';
import type { DragMode } from './gesture.ts';

const DRAG_MODES = ['mark', 'move'] as const satisfies readonly DragMode[];
const DRAG_MODE_LABELS = { mark: 'Select', move: 'Pan' } as const;
const LANE_LABELS = { all: 'All members', changed: 'With problems' } as const;
const VIEW_LABELS = { lanes: 'Lanes', table: 'Table' } as const;

type ViewToolsProps = { view: TimelineView; dragMode: DragMode; onDragModeChange(hand: DragMode): void };

export function ViewTools({ view, dragMode, onDragModeChange }: ViewToolsProps) {
  return (
    <div className="ml-auto flex flex-wrap items-center gap-2 max-sm:ml-0">
      {view.form === 'lanes' && (
        <Choice
          label="Drag mode"
          options={DRAG_MODES}
          labels={DRAG_MODE_LABELS}
          selected={dragMode}
          onSelect={onDragModeChange}
          className="max-sm:hidden"
        />
      )}
      <Choice
        label="Members to show"
        options={LANE_CHOICES}
        labels={LANE_LABELS}
        selected={view.lanes}
        onSelect={view.setLanes}
      />
      <Choice
        label="View"
        options={FORMS}
        labels={VIEW_LABELS}
        selected={view.form}
        onSelect={view.setForm}
      />
    </div>
  );
}
