/** Divides a range into the days of a time zone. */

/** `date` is such as `2027-01-09`. The first and the last day end with the range. */
export type Day = { date: string; fromMs: number; toMs: number };

export function listDays({ fromMs, toMs }: { fromMs: number; toMs: number }, zone: string): Day[] {
  const days: Day[] = [];
  let time = Temporal.Instant.fromEpochMilliseconds(fromMs).toZonedDateTimeISO(zone);
  while (time.epochMilliseconds < toMs) {
    const next = time.add({ days: 1 }).startOfDay();
    const date = time.toPlainDate().toString();
    days.push({ date, fromMs: time.epochMilliseconds, toMs: Math.min(toMs, next.epochMilliseconds) });
    time = next;
  }
  return days;
}
