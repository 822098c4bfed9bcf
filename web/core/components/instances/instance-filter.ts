/** Decides which rows of an instance list match its filter, and why. */

import { findNewestCopy } from '~domain/instances/copies.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { addressesOf } from '~domain/instances/instance.ts';
import { DAY_MS } from '~domain/time.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import type { Filter } from '#web/lib/rows.ts';
import { type InstanceRow, hasProblem, kindOf, reachedLimitsOf, shownStatus } from './instance-rows.ts';

export const HAS_PROBLEM = 'problem';

const [NO_COPY, NO_RECENT_COPY] = ['no-copy', 'no-recent-copy'];
export const COPY_TRAITS: readonly string[] = [NO_COPY, NO_RECENT_COPY];

function lacksRecentCopy(row: InstanceRow): boolean {
  const copy = findNewestCopy(row);
  return copy !== undefined && Date.now() - (copy?.atMs ?? 0) > 7 * DAY_MS;
}

/** The values of `?status=` that are not statuses. A row must have all that are chosen. */
export const TRAITS: ReadonlyMap<string, { label: string; applies(row: InstanceRow): boolean }> = new Map([
  [HAS_PROBLEM, { label: 'With a problem', applies: hasProblem }],
  ['unwatched', { label: 'Unwatched', applies: ({ watched }) => watched === false }],
  ['at-limit', { label: 'At a limit', applies: (row) => reachedLimitsOf(row).length > 0 }],
  [NO_COPY, { label: 'No copy', applies: (row) => findNewestCopy(row) === null }],
  [NO_RECENT_COPY, { label: 'No copy in 7 d', applies: lacksRecentCopy }],
]);

const hasStatus = (row: InstanceRow, status: string): boolean =>
  status === shownStatus(row) ||
  (status === row.status && !row.staysStopped) ||
  row.lastStatuses?.includes(status) === true;

const splitWords = (text: string): string[] => text.toLowerCase().match(/\S+/g) ?? [];
const contains = (value: string, word: string): boolean => value.toLowerCase().includes(word);

/** A build date, such as `(20260101_05:24)`, would match almost any number. */
const IMAGE_SERIAL = /\(\d{8}[^)]*\)/;

/** A value that a row may not show. `column` is the one that has it, if any. */
type Detail = { label: string; value: string; column?: InstanceColumn };

function findDetails(row: InstanceRow, word: string, allWords: readonly string[]): Detail[] {
  const { image = '', networks = [], pools = [] } = row;
  // A number alone is meant for a name, such as `web-04`, so an image counts only if another word matches it.
  const namesImage = allWords.some((each) => /\D/.test(each) && contains(image, each));
  const containing = (label: string, column: InstanceColumn, values: readonly string[]): Detail[] =>
    values.filter((value) => contains(value, word)).map((value) => ({ label, value, column }));
  // Most instances share these names, and `db` must not find all that are on `lxdbr0`.
  const starting = (label: string, values: readonly string[]): Detail[] =>
    values.filter((value) => value.toLowerCase().startsWith(word)).map((value) => ({ label, value }));
  return [
    ...starting('network', networks),
    ...starting('pool', pools),
    ...containing('profile', 'profiles', row.profiles),
    ...containing('address', 'address', addressesOf(row)),
    ...containing('image', 'image', namesImage ? [image.replace(IMAGE_SERIAL, '').trim()] : []),
    ...containing('description', 'description', [row.description]),
  ];
}

/** Returns the words that are not in the row's name, member, type or status. */
function findUnexplained(row: InstanceRow, words: readonly string[]): string[] {
  const basics = [
    qualifiedName(row),
    row.location,
    kindOf(row),
    row.type === 'virtual-machine' ? 'VM' : '',
    shownStatus(row),
    row.lastKnown?.status ?? row.status,
    row.architecture,
  ];
  return words.filter((word) => !basics.some((value) => contains(value, word)));
}

export function filterInstances(rows: readonly InstanceRow[], { text, statuses }: Filter): InstanceRow[] {
  const words = splitWords(text);
  const traits = statuses.flatMap((status) => TRAITS.get(status) ?? []);
  const alternatives = statuses.filter((status) => !TRAITS.has(status));
  const hasWords = (row: InstanceRow): boolean =>
    findUnexplained(row, words).every(
      (word) => contains(row.project, word) || findDetails(row, word, words).length > 0,
    );
  return rows.filter(
    (row) =>
      (alternatives.length === 0 || alternatives.some((status) => hasStatus(row, status))) &&
      traits.every(({ applies }) => applies(row)) &&
      (words.length === 0 || hasWords(row)),
  );
}

/** Returns the details through which a row matches the text, each once. */
export function explainMatch(row: InstanceRow, text: string): Detail[] {
  const words = splitWords(text);
  const details = findUnexplained(row, words).flatMap((word) => findDetails(row, word, words));
  return [...new Map(details.map((each) => [`${each.label} ${each.value}`, each])).values()];
}
