/**
 * The conversion of a format before 6 appends history records, and so extends the times of their entities. Undoes
 * only that.
 */
export function withoutAddedFacts(exported: string, released: string): string {
  if (JSON.parse(released.slice(0, released.indexOf('\n'))).storeFormat >= 6) return exported;
  const idOf = (line: string): string => line.split(',', 2).join();
  const identityOf = (line: string): string => line.replace(/,"first_ms".*/, '');
  const originals = new Map(released.split('\n').map((line) => [idOf(line), line]));
  const lines = exported.split('\n').flatMap((line) => {
    if (!/^\{"table":"(?:entities|facts)"/.test(line)) return line;
    const original = originals.get(idOf(line));
    if (original === undefined) return [];
    return identityOf(original) === identityOf(line) ? original : line;
  });
  return lines.join('\n');
}
