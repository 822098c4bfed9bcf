import { type Recurrence, WEEKDAYS } from '#core/wire/alerts.ts';

export const weekdayLabel = (day: string): string => day.charAt(0).toUpperCase() + day.slice(1);

/** For example `every Sat, Sun at 02:00 (Europe/Berlin) for 90 min`. */
export function describeRecurrence({
  weekdays,
  time,
  durationMinutes: minutes,
  timeZone,
}: Recurrence): string {
  const days = weekdays.length === WEEKDAYS.length ? 'day' : weekdays.map(weekdayLabel).join(', ');
  return `every ${days} at ${time} (${timeZone}) for ${minutes % 60 === 0 ? `${minutes / 60} h` : `${minutes} min`}`;
}
