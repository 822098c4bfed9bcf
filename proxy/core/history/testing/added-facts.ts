import { isDeepStrictEqual } from 'node:util';

/** The fields that the conversion adds to the JSON of a row. */
const ADDED = new Set(['upgrade', 'downWithHost', 'code', 'problems']);

function hasOnlyGained(converted: unknown, original: unknown): boolean {
  if (typeof converted === 'string' && typeof original === 'string' && original.startsWith('{'))
    return hasOnlyGained(JSON.parse(converted), JSON.parse(original));
  if (typeof converted !== 'object' || typeof original !== 'object' || !converted || !original)
    return isDeepStrictEqual(converted, original);
  const [after, before] = [new Map(Object.entries(converted)), new Map(Object.entries(original))];
  return (
    [...after.keys()].every((key) => before.has(key) || ADDED.has(key)) &&
    [...before].every(([key, value]) => hasOnlyGained(after.get(key), value))
  );
}

/**
 * The conversion of a format before 10 adds fields and history records, and so extends the times of their entities.
 * Undoes only that.
 */
export function withoutAddedFacts(exported: string, released: string): string {
  if (JSON.parse(released.slice(0, released.indexOf('\n'))).storeFormat >= 10) return exported;
  const idOf = (line: string): string =>
    line.split(',', line.startsWith('{"table":"entities"') ? 2 : 3).join();
  const identityOf = (line: string): string => line.replace(/,"first_ms".*/, '');
  const originals = new Map(released.split('\n').map((line) => [idOf(line), line]));
  const lines = exported.split('\n').flatMap((line) => {
    if (!/^\{"table":"(?:entities|facts|records)"/.test(line)) return line;
    const original = originals.get(idOf(line));
    if (original === undefined) return line.startsWith('{"table":"records"') ? line : [];
    return identityOf(original) === identityOf(line) || hasOnlyGained(line, original) ? original : line;
  });
  return lines.join('\n');
}
