/** Keyboard navigation for the availability calendar. */

/** Both indexes are zero-based. The last day is today. */
export type CalendarPosition = { row: number; day: number };

const PAGE_ROWS = 10;
const WEEK_DAYS = 7;

/** Returns the new position, null to clear the position, or undefined if the key has no binding. */
export function stepDay(
  key: string,
  position: CalendarPosition | null,
  { days, rows }: { days: number; rows: number },
): CalendarPosition | null | undefined {
  const from = position ?? { row: 0, day: days };
  const to = (row: number, day: number): CalendarPosition => ({
    row: Math.min(Math.max(row, 0), rows - 1),
    day: Math.min(Math.max(day, 0), days - 1),
  });
  switch (key) {
    case 'ArrowLeft':
      return to(from.row, from.day - 1);
    case 'ArrowRight':
      return to(from.row, from.day + 1);
    case 'ArrowUp':
      return to(from.row - 1, from.day);
    case 'ArrowDown':
      return to(from.row + (position === null ? 0 : 1), from.day);
    case 'PageUp':
      return to(from.row - PAGE_ROWS, from.day);
    case 'PageDown':
      return to(from.row + PAGE_ROWS, from.day);
    case 'Home':
      return to(from.row, 0);
    case 'End':
      return to(from.row, days - 1);
    case '[':
      return to(from.row, from.day - WEEK_DAYS);
    case ']':
      return to(from.row, from.day + WEEK_DAYS);
    case 'Escape':
      return position === null ? undefined : null;
    default:
      return undefined;
  }
}
