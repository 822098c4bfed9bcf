/**
 * Reads some columns of many rows of usage. A month has hundreds of thousands of tracks, for which `unpackUsage` would
 * spend most of its time on garbage, so this reads the numbers from the text into arrays that it reuses.
 */

import { type TrackOwner, USAGE_TIERS, inflateUsage, ownerSuffixOf, parseOwner } from './usage-format.ts';

const MAX_STEPS = Math.max(...USAGE_TIERS.map(({ chunkMs, stepMs }) => chunkMs / stepMs));
export const createColumn = (): Float64Array => new Float64Array(MAX_STEPS);

const codeOf = (character: string): number => character.charCodeAt(0);
const [CLOSE, COMMA, MINUS, ZERO, NULL] = [codeOf(']'), codeOf(','), codeOf('-'), codeOf('0'), codeOf('n')];

/** Reads the JSON array of deltas whose first item is at `from`. Throws if it is invalid. */
function readColumn(text: string, from: number, column: Float64Array): void {
  let value = 0;
  for (let at = from, step = 0; text.charCodeAt(at) !== CLOSE; step += 1) {
    if (step > 0 && text.charCodeAt(at++) !== COMMA) throw new SyntaxError('not a column');
    if (text.charCodeAt(at) === NULL) {
      at += 'null'.length;
      continue;
    }
    const isNegative = text.charCodeAt(at) === MINUS;
    if (isNegative) at += 1;
    let delta = 0;
    for (
      let digit = text.charCodeAt(at) - ZERO;
      digit >= 0 && digit <= 9;
      digit = text.charCodeAt(++at) - ZERO
    )
      delta = delta * 10 + digit;
    value += isNegative ? -delta : delta;
    column[step] = value;
  }
}

/**
 * Returns a function that reads each track of these members from a row into `columns`, by their stored names, and then
 * calls `visit`. A step without a reading is NaN, and `owner` is the same object in every row. The function returns
 * false if the row cannot be read.
 */
export function createUsageScanner(
  columns: ReadonlyMap<string, Float64Array>,
  members: readonly string[] | undefined,
): (data: Uint8Array, visit: (owner: TrackOwner) => void) => boolean {
  const suffixes = members?.map(ownerSuffixOf) ?? [''];
  const keyed = Array.from(columns, ([name, column]) => ({ key: `${JSON.stringify(name)}\t`, column }));
  const known = new Map<string, TrackOwner>();

  return (data, visit) => {
    try {
      const { owners, lines } = inflateUsage(data);
      const cursors = keyed.map(({ key, column }) => ({
        column,
        line: lines.find((line) => line.startsWith(key)),
        at: 0,
        index: -1,
      }));
      owners.forEach((cell, index) => {
        if (!suffixes.some((suffix) => cell.endsWith(suffix))) return;
        for (const cursor of cursors) {
          cursor.column.fill(Number.NaN);
          if (cursor.line === undefined) continue;
          for (; cursor.index < index; cursor.index += 1)
            cursor.at = cursor.line.indexOf('\t', cursor.at) + 1;
          readColumn(cursor.line, cursor.at + 1, cursor.column);
        }
        visit(known.getOrInsertComputed(cell, parseOwner));
      });
      return true;
    } catch {
      return false;
    }
  };
}
