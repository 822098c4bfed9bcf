/** Shortens the names in a list where they are alike, so that the parts that tell them apart stay visible. */

import { clip } from './untrusted-text.ts';

/** The parts of a name concatenate to the whole name. */
export type NamePart = { text: string; isHidden: boolean };

/** Has an entry only for the names that are shortened. */
export type ShortNames = ReadonlyMap<string, readonly NamePart[]>;

/** Longer than any name that a server accepts. */
const MAX_LENGTH = 300;

/** A word or number with the separator before it. Long ones are split, so that they can be hidden in part. */
const TOKEN = /[^\p{L}\p{N}]?(?:\p{L}{1,8}|\p{N}{1,8})|./gsu;

const NARROW = /[fijlrt.:/ -]/g;
const WIDE = /[mwA-Z]|[^ -~]/g;

/**
 * An upper estimate for the base font size. Measuring would need a layout, which the server does not have.
 */
export const textWidthRem = (text: string): number =>
  0.53 * text.length - 0.2 * (text.match(NARROW)?.length ?? 0) + 0.3 * (text.match(WIDE)?.length ?? 0);

const ELLIPSIS_REM = textWidthRem('…');

/** The names form a tree of tokens. They differ where it branches. */
type Branches = Map<string, Branches>;

const tokensOf = (name: string): string[] => clip(name, MAX_LENGTH).match(TOKEN) ?? [];

function treeOf(names: readonly string[]): Branches {
  const root: Branches = new Map();
  for (const name of names) {
    let node = root;
    // The empty token ends a name, so that `web` and `web-2` branch.
    for (const token of [...tokensOf(name), '']) {
      const next = node.get(token) ?? new Map();
      node.set(token, next);
      node = next;
    }
  }
  return root;
}

/** Hides tokens from the end, except the first one and those at a branch, until the name fits. */
function shorten(name: string, tree: Branches, maxRem: number): NamePart[] {
  let node: Branches | undefined = tree;
  const tokens = tokensOf(name).map((text) => {
    const isKept = node === tree || node?.size !== 1;
    node = node?.get(text);
    return { text, isKept };
  });
  let excessRem = textWidthRem(clip(name, MAX_LENGTH)) - maxRem;
  const parts: NamePart[] = [];
  for (const { text, isKept } of tokens.toReversed()) {
    const isHidden = !isKept && excessRem > 0;
    const [next] = parts;
    if (isHidden) excessRem -= textWidthRem(text) - (next?.isHidden === true ? 0 : ELLIPSIS_REM);
    if (next?.isHidden === isHidden) next.text = text + next.text;
    else parts.unshift({ text, isHidden });
  }
  return parts;
}

export function shortenNames(names: readonly string[], maxRem: number): ShortNames {
  const long = names.filter((name) => textWidthRem(name) > maxRem);
  const tree = treeOf(long.length === 0 ? [] : names);
  return new Map(long.map((name) => [name, shorten(name, tree, maxRem)]));
}
