/** Changes YAML by replacing ranges of its text, because serializing a document reformats all of it. */

import {
  type YAMLMap,
  type YAMLSeq,
  isCollection,
  isNode,
  isPair,
  isScalar,
  isSeq,
  parseDocument,
  stringify,
} from 'yaml';

/** Map keys and list indexes. */
export type KeyPath = readonly (string | number)[];

type Collection = YAMLMap | YAMLSeq;
/** An entry of a map or an item of a list. */
type Slot = { parent: Collection; index: number };

/** Returns null if the path leads through a value that is neither a collection nor empty. */
export function spliceSet(text: string, path: KeyPath, value: unknown): string | null {
  const { node, slot, missing } = locate(text, path);
  const nested = missing.reduceRight(
    (inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }),
    value,
  );
  if (missing.length > 0 && isCollection(node)) {
    // An empty list such as `clusters: []` becomes a block, which is easier to read.
    if (node.items.length > 0) return addEntry(text, node, nested);
    if (slot === null) return spliceSet(splice(text, startOf(node), endOf(node), ''), path, value);
  } else if (missing.length > 0 && startOf(node) !== endOf(node)) return null;
  return slot === null ? insertBlock(text, documentEnd(text), 0, nested) : replaceValue(text, slot, nested);
}

/** Returns null if the path leads through an alias. */
export function spliceRemove(text: string, path: KeyPath): string | null {
  const { slot, missing } = locate(text, path);
  if (slot === null || missing.length > 0) return null;
  const { parent, index } = slot;
  const [previous, item, next] = [index - 1, index, index + 1].map((each) => parent.items[each]);
  if (parent.items.length === 1) {
    if (path.length > 1) return spliceSet(text, path.slice(0, -1), isSeq(parent) ? [] : {});
    // A configuration file must not be empty.
    return splice(text, startOf(parent), endOf(parent), '{}');
  }
  if (parent.flow === true)
    return next === undefined
      ? splice(text, endOf(previous), endOf(item), '')
      : splice(text, startOf(item), startOf(next), '');
  const start = markerOf(slot);
  const sharesLineWithDash = text.slice(lineStart(text, start), start).trim() !== '';
  return sharesLineWithDash
    ? splice(text, start, markerOf({ parent, index: index + 1 }), '')
    : splice(text, lineStart(text, start), lineEnd(text, endOf(item)), '');
}

/** Finds the deepest existing node on the path, and the steps that are missing below it. */
function locate(text: string, path: KeyPath): { node: unknown; slot: Slot | null; missing: KeyPath } {
  let node: unknown = parseDocument(text, {
    schema: 'failsafe',
    keepSourceTokens: true,
    uniqueKeys: false,
  }).contents;
  let slot: Slot | null = null;
  let depth = 0;
  for (const step of path) {
    if (!isCollection(node)) break;
    const index: number = node.items.findIndex((item, position) =>
      isPair(item) ? isScalar(item.key) && item.key.value === step : position === step,
    );
    if (index < 0) break;
    slot = { parent: node, index };
    node = valueOf(slot);
    depth += 1;
  }
  return { node, slot, missing: path.slice(depth) };
}

/** `entry` is a map or list with one entry. */
function addEntry(text: string, parent: Collection, entry: unknown): string {
  if (parent.flow !== true) {
    const column = columnOf(text, markerOf({ parent, index: 0 }));
    const isTopLevel = column === 0 && !isSeq(parent);
    return insertBlock(text, isTopLevel ? documentEnd(text) : lineEnd(text, endOf(parent)), column, entry);
  }
  const last = parent.items.at(-1);
  const offset = last === undefined ? startOf(parent) + 1 : endOf(last);
  return splice(text, offset, offset, (last === undefined ? '' : ', ') + inline(entry).slice(1, -1));
}

function replaceValue(text: string, slot: Slot, value: unknown): string {
  const old = valueOf(slot);
  const isFilled = (isCollection(old) ? old.items.length : endOf(old) - startOf(old)) > 0;
  if (slot.parent.flow === true || (isCollection(old) && old.flow === true && isFilled))
    return splice(text, startOf(old), endOf(old), inline(value));
  const marker = markerOf(slot);
  const item = slot.parent.items[slot.index];
  const afterMarker = (isPair(item) ? text.indexOf(':', endOf(item.key)) : marker) + 1;
  const end = Math.max(afterMarker, text.slice(0, endOf(old)).trimEnd().length);
  const isBlock = typeof value === 'object' && value !== null && Object.keys(value).length > 0;
  const scalar = stringify(value, STYLE).trimEnd();
  if (!isBlock && isScalar(old) && isFilled) return splice(text, startOf(old), end, scalar);
  // Keep a comment on the line of the key.
  const nextLine = lineEnd(text, afterMarker);
  const cleared =
    startOf(old) >= nextLine && isFilled
      ? splice(text, nextLine, lineEnd(text, end), '')
      : splice(text, afterMarker, end, '');
  return isBlock
    ? insertBlock(cleared, lineEnd(cleared, afterMarker), columnOf(text, marker) + 2, value)
    : splice(cleared, afterMarker, afterMarker, ` ${scalar}`);
}

const STYLE = { lineWidth: 0, blockQuote: false, doubleQuotedAsJSON: true, aliasDuplicateObjects: false };

/** JSON is valid between YAML brackets, and a file that is entirely JSON stays JSON. */
const inline = (value: unknown): string => JSON.stringify(value);

function insertBlock(text: string, offset: number, column: number, value: unknown): string {
  const lines = stringify(value, STYLE).replaceAll(/^(?=.)/gm, ' '.repeat(column));
  const separator = columnOf(text, offset) === 0 ? '' : '\n';
  return splice(text, offset, offset, separator + lines);
}

const splice = (text: string, start: number, end: number, added: string): string =>
  text.slice(0, start) + added.replaceAll('\n', /\r?\n/.exec(text)?.[0] ?? '\n') + text.slice(end);

function valueOf({ parent, index }: Slot): unknown {
  const item = parent.items[index];
  return isPair(item) ? item.value : item;
}

/** The offset of an entry's key or of an item's dash. */
function markerOf({ parent, index }: Slot): number {
  const tokens = parent.srcToken?.type === 'block-seq' ? parent.srcToken.items[index]?.start : undefined;
  return tokens?.find(({ type }) => type === 'seq-item-ind')?.offset ?? startOf(parent.items[index]);
}

function startOf(node: unknown): number {
  if (isPair(node)) return startOf(node.key);
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/** The offset after the last value. The range of a block would include the comments below it. */
function endOf(node: unknown): number {
  if (isPair(node)) return endOf(node.value ?? node.key);
  if (isCollection(node) && node.flow !== true) return endOf(node.items.at(-1));
  return isNode(node) ? (node.range?.[1] ?? 0) : 0;
}

const documentEnd = (text: string): number => /^\.\.\.(\s|$)/m.exec(text)?.index ?? text.length;
const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const lineEnd = (text: string, offset: number): number => text.indexOf('\n', offset - 1) + 1 || text.length;
const columnOf = (text: string, offset: number): number => offset - lineStart(text, offset);
