/** Compares a server's version, which can be any text. Omit trailing zeros in `minimum`, because 7.0 sorts before 7.0.0. */
export const isAtLeast = (version: string, minimum: string): boolean =>
  /^\d/.test(version) && version.localeCompare(minimum, 'en', { numeric: true }) >= 0;
