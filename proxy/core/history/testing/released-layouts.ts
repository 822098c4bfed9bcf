import { inflateRawSync } from 'node:zlib';
import { convertedUsageText } from '../migration/usage-streams.ts';

const idOf = (line: string): string => line.split(',', 2).join();

/** Whether `line` differs from `original` only in the layout of its usage, in added search words, or in being marked as a check. */
function hasSameContent(line: string, original: string): boolean {
  const [{ table, row }, { row: old }] = [JSON.parse(line), JSON.parse(original)];
  if (table === 'samples') {
    const text = convertedUsageText(Buffer.from(old.data, 'base64'));
    if (text === null || inflateRawSync(Buffer.from(row.data, 'base64')).toString() !== text) return false;
    return JSON.stringify({ table, row: { ...row, data: old.data } }) === original;
  }
  if (table === 'changes')
    return (
      row.shown.startsWith(old.shown) &&
      JSON.stringify({ table, row: { ...row, shown: old.shown } }) === original
    );
  const { edit, ...event } = JSON.parse(old.body).event;
  return (
    edit.merged === true &&
    line ===
      JSON.stringify({ table, row: { ...old, kind: 'check', shown: '', body: JSON.stringify({ event }) } })
  );
}

/** Returns a function that puts the lines of a converted export back into the layouts of the released one. */
export function inLayoutsOf(released: Buffer): (line: string) => string {
  const lines = released.toString().split('\n');
  const originals = new Map(lines.map((line) => [idOf(line), line]));
  return (line) => {
    const original = originals.get(idOf(line)) ?? line;
    const isConverted =
      line !== original && /^\{"table":"(?:samples"|changes"|occurrences".*"kind":"check")/.test(line);
    return isConverted && hasSameContent(line, original) ? original : line;
  };
}
