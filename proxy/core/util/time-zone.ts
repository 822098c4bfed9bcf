/** Browsers and Node.js report these names when the system time zone cannot be determined. */
const UNKNOWN_ZONES: ReadonlySet<string> = new Set(['Etc/Unknown', 'Factory', 'undefined']);

/**
 * Validates a time zone name such as `Europe/Berlin`. Returns UTC for the placeholders in `UNKNOWN_ZONES`,
 * and null for an invalid name.
 */
export function resolveTimeZone(name: string): string | null {
  if (UNKNOWN_ZONES.has(name)) return 'UTC';
  try {
    new Intl.DateTimeFormat('en', { timeZone: name }).format();
    return name;
  } catch {
    return null;
  }
}

/** Returns the time zone of this process, which follows `TZ`, or UTC if it is unknown. */
export function hostTimeZone(): string {
  // Despite its type, the zone is undefined if `TZ` has a value that Node.js does not recognize.
  const name: string | undefined = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return resolveTimeZone(name ?? 'UTC') ?? 'UTC';
}
