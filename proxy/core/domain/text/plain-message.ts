const NO_HEARTBEAT =
  /^No heartbeat for (?:(\d+)h)?[\d.]+\S*(?: \((\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)(?:\.\d+)? ([+-]\d{4})(?: \S+)?\))?$/;

/**
 * Shortens `No heartbeat for 1m12.629149051s (2026-12-19 05:28:53.46 +0000 UTC)` to `Last heartbeat 05:28:53
 * UTC`. Other messages are returned unchanged. Without `format`, the time stays in the server's zone.
 */
export function plainMessage(message: string, format?: (atMs: number) => string): string {
  const match = NO_HEARTBEAT.exec(message);
  if (match === null) return message;
  const [, hours = '0', day, time, offset] = match;
  if (time === undefined) return 'No heartbeat';
  const atMs = Date.parse(`${day}T${time}${offset}`);
  if (format && atMs > 0) return `Last heartbeat ${format(atMs)}`;
  const date = Number(hours) < 24 ? '' : `${day} `;
  return `Last heartbeat ${date}${time} ${offset === '+0000' ? 'UTC' : offset}`;
}
