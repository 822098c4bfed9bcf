/** Wording that all summary lines share. */

import type { SummaryEntry, SummaryLineKind } from '#core/wire/review.ts';
import { nameList } from '../problems/phrases.ts';

export const times = (count: number): string => (count === 1 ? 'once' : `${count}x`);
export const counted = (count: number, one: string): string => `${count} ${one}${count === 1 ? '' : 's'}`;

const MAX_NAMES = 5;

export const uniqueOf = (names: readonly (string | null)[]): string[] => [
  ...new Set(names.flatMap((name) => (name === null || name === '' ? [] : name))),
];

export const formatNameList = (names: readonly string[]): string => nameList(names, { max: MAX_NAMES });

/** Returns one line for a list of instantaneous events, or no line if the list is empty. */
export function countLine(
  kind: SummaryLineKind,
  of: readonly { member: string | null }[],
  label: (count: number, names: string) => string,
): SummaryEntry[] {
  if (of.length === 0) return [];
  const members = uniqueOf(of.map(({ member }) => member));
  return [{ kind, text: label(of.length, formatNameList(members)), members, count: of.length, ms: null }];
}

export const colon = (names: string): string => (names === '' ? '' : `: ${names}`);
