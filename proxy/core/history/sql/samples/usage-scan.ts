/**
 * Reads some columns of many rows of usage. A month has hundreds of thousands of tracks, for which `unpackUsage` would
 * spend most of its time on garbage, so this reads the numbers from the text into arrays that it reuses.
 */

import * as z from 'zod/mini';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { POSITIONAL, USAGE_TIERS, inflateFirst } from './usage-format.ts';

export type TrackOwner = InstanceRef & { member: string };
/** `owner` is the same object for all its tracks. `columns` are NaN without a reading, and valid only during the call. */
export type TrackVisitor = (owner: TrackOwner, columns: readonly Float64Array[]) => void;

const Owner = z.tuple([z.string(), z.string(), z.string()]);
const MAX_STEPS = Math.max(...USAGE_TIERS.map(({ chunkMs, stepMs }) => chunkMs / stepMs));
/** Node takes a buffer below 4 KiB from its pool. Larger ones cause full garbage collections. */
const POOLED_BYTES = 4000;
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
 * Returns a function that visits a row's tracks of `members`, or all, with the columns that have these stored names. It
 * returns false if the row cannot be read.
 */
export function createUsageScanner(
  names: readonly string[],
  members: readonly string[] | undefined,
): (data: Uint8Array, visit: TrackVisitor) => boolean {
  const infixes = members?.map((member) => `,${JSON.stringify(member)},[`) ?? [',['];
  const wanted = names.map((name) => ({
    place: POSITIONAL.indexOf(name),
    key: `${JSON.stringify(name)}:[`,
    column: new Float64Array(MAX_STEPS),
  }));
  const columns = wanted.map(({ column }) => column);
  const owners = new Map<string, TrackOwner>();
  const isSelected = (text: string): boolean => infixes.some((infix) => text.includes(infix));

  const readTrack = (line: string, named: string): TrackOwner => {
    const head = line.slice(0, line.lastIndexOf('"') + 1);
    for (const { place, key, column } of wanted) {
      column.fill(Number.NaN);
      if (place < 0) {
        const at = named.indexOf(key);
        if (at >= 0) readColumn(named, at + key.length, column);
        continue;
      }
      let at = head.length;
      for (let passed = 0; passed <= place; passed += 1) at = line.indexOf('[', at) + 1;
      readColumn(line, at, column);
    }
    const known = owners.get(head);
    if (known !== undefined) return known;
    const [project, name, member] = z.parse(Owner, JSON.parse(`${head}]`));
    const owner = { project, name, member };
    owners.set(head, owner);
    return owner;
  };

  return (data, visit) => {
    try {
      const first = inflateFirst(data, POOLED_BYTES);
      const text = first.buffer.toString('utf8');
      if (!isSelected(text)) return true;
      const { rest } = first.rest.length === 0 ? first : inflateFirst(first.rest, POOLED_BYTES);
      const named = rest.length === 0 ? [] : inflateFirst(rest).buffer.toString('utf8').split('\n');
      text.split('\n').forEach((line, index) => {
        if (isSelected(line)) visit(readTrack(line, named[index] ?? ''), columns);
      });
      return true;
    } catch {
      return false;
    }
  };
}
