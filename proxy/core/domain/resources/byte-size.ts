const UNITS: ReadonlyMap<string, number> = new Map([
  ['', 1],
  ['B', 1],
  ...['kB', 'MB', 'GB', 'TB', 'PB', 'EB'].map((unit, index) => [unit, 1000 ** (index + 1)] as const),
  ...['KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'].map((unit, index) => [unit, 1024 ** (index + 1)] as const),
]);

/** Parses a size in the server's configuration, such as `10GiB`. Returns undefined for anything else. */
export function parseByteSize(text: string): number | undefined {
  const [, amount, unit = ''] = /^([\d.]+)\s*(\S*)$/.exec(text) ?? [];
  const factor = UNITS.get(unit);
  return amount === undefined || factor === undefined ? undefined : Number(amount) * factor;
}

/** Returns the bytes per second of a device's limit, such as `100Mbit` or `30MB`. Undefined for `500iops`. */
export function parseRateLimit(text: string, device: 'nic' | 'disk'): number | undefined {
  if (device === 'disk') return parseByteSize(text);
  const bits = parseByteSize(text.replace(/bit$/, 'B'));
  return bits === undefined ? undefined : bits / 8;
}
