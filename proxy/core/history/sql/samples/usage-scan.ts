/**
 * Reads some columns of many rows of usage. A month has hundreds of thousands of tracks, for which `unpackUsage` would
 * spend most of its time on garbage, so this reads the numbers from the text into arrays that it reuses.
 */

import { instanceName } from '#core/history/facts.ts';
import type { UsageMeansQuery } from '#core/history/store.ts';
import { type TrackOwner, USAGE_TIERS, inflateUsage, ownerSuffixOf, parseOwner } from './usage-format.ts';

/** `owner` is the same object for all its tracks. `columns` are NaN without a reading, and valid only during the call. */
export type TrackVisitor = (owner: TrackOwner, columns: readonly Float64Array[]) => void;

const MAX_STEPS = Math.max(...USAGE_TIERS.map(({ chunkMs, stepMs }) => chunkMs / stepMs));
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
 * Returns a function that visits a row's selected tracks, with the columns that have these stored names. It
 * returns false if the row cannot be read.
 */
export function createUsageScanner(
  names: readonly string[],
  { members, instances }: Pick<UsageMeansQuery, 'members' | 'instances'>,
): (data: Uint8Array, visit: TrackVisitor) => boolean {
  const suffixes = members?.map(ownerSuffixOf) ?? [''];
  const keys = names.map((name) => `${JSON.stringify(name)}\t`);
  const columns = names.map(() => new Float64Array(MAX_STEPS));
  const selected = instances && new Set(instances);
  const known = new Map<string, TrackOwner | null>();
  const selectedOwner = (cell: string): TrackOwner | null => {
    let owner = known.get(cell);
    if (owner === undefined) {
      const parsed = parseOwner(cell);
      owner = selected === undefined || selected.has(instanceName(parsed)) ? parsed : null;
      known.set(cell, owner);
    }
    return owner;
  };

  return (data, visit) => {
    try {
      const { owners, lines } = inflateUsage(data);
      const wanted = keys.map((key) => ({
        line: lines.find((line) => line.startsWith(key)),
        at: 0,
        index: -1,
      }));
      owners.forEach((cell, index) => {
        if (!suffixes.some((suffix) => cell.endsWith(suffix))) return;
        const owner = selectedOwner(cell);
        if (owner === null) return;
        columns.forEach((column, place) => {
          column.fill(Number.NaN);
          const cursor = wanted[place];
          if (cursor?.line === undefined) return;
          for (; cursor.index < index; cursor.index += 1)
            cursor.at = cursor.line.indexOf('\t', cursor.at) + 1;
          readColumn(cursor.line, cursor.at + 1, column);
        });
        visit(owner, columns);
      });
      return true;
    } catch {
      return false;
    }
  };
}
