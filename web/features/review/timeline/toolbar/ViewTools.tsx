import { FORMS, type TimelineView } from '#web/features/review/url/period.ts';
import type { DragMode } from '#web/lib/time/gesture.ts';
import { Choice } from '#web/ui/Choice.tsx';

const DRAG_MODES = ['mark', 'move'] as const satisfies readonly DragMode[];
const DRAG_MODE_LABELS = { mark: 'Select', move: 'Pan' } as const;
const VIEW_LABELS = { lanes: 'Lanes', table: 'Table' } as const;

type ViewToolsProps = { view: TimelineView; dragMode: DragMode; onDragModeChange(hand: DragMode): void };

export function ViewTools({ view, dragMode, onDragModeChange }: ViewToolsProps) {
  return (
    <>
      {view.form === 'lanes' && (
        <Choice
          label="Drag mode"
          options={DRAG_MODES}
          labels={DRAG_MODE_LABELS}
          selected={dragMode}
          onSelect={onDragModeChange}
          className="timeline-rare max-sm:hidden"
        />
      )}
      <Choice
        label="View"
        options={FORMS}
        labels={VIEW_LABELS}
        selected={view.form}
        onSelect={view.setForm}
        className="timeline-option"
      />
    </>
  );
}
