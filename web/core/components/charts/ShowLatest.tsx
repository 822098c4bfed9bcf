import { Button } from '#web/ui/Button.tsx';
import type { TimeCursor } from './useTimeCursor.ts';

/** Clears the selected time. The button then disappears, so the focus moves to the chart of its figure. */
export function ShowLatest({ cursor, className }: { cursor: TimeCursor; className: string }) {
  if (cursor.selected === null) return null;
  return (
    <Button
      look="link"
      onClick={({ currentTarget }) => {
        currentTarget.closest('figure')?.querySelector<HTMLElement>('input, [aria-pressed=true]')?.focus();
        cursor.onSelect(null);
      }}
      className={className}
    >
      Show latest
    </Button>
  );
}
