/** A member's edit is stored as two lists of `KEY=VALUE`. */

import type { Change } from '#core/wire/change.ts';
import { isChangedValue } from '../members/hidden-value.ts';
import { type Settings, describeEdit, differencesOf } from './differences.ts';
import { isHarmlessKey } from './harmless-keys.ts';

type Config = Readonly<Record<string, string>>;

const settingsOf = (config: Config, isShown = isHarmlessKey): Settings =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [key, { value, isShown: isShown(key) }]));

/** Returns the two lists, with only the keys that differ and by default only harmless values. */
export function listsOfEdit(
  earlier: Config,
  later: Config,
  isShown = isHarmlessKey,
): [before: string, after: string] {
  const differences = differencesOf(settingsOf(earlier, isShown), settingsOf(later, isShown)).filter(
    ({ key, kind }) => kind !== 'changed' || isChangedValue(earlier[key] ?? '', later[key] ?? ''),
  );
  return [
    differences
      .flatMap(({ key, kind, before = '(old value)' }) => (kind === 'added' ? [] : `${key}=${before}`))
      .join(', '),
    differences
      .flatMap(({ key, kind, after = '(new value)' }) => (kind === 'removed' ? [] : `${key}=${after}`))
      .join(', '),
  ];
}

/** A value can contain commas, and servers accept no other prefixes for a member's keys. */
const NEXT_KEY = /, (?=(?:user|scheduler)\.[^\s=]+=)/;

export const parseList = (list: string | null): Config =>
  Object.fromEntries(
    (list ? list.split(NEXT_KEY) : []).map((entry) => {
      const [key = '', ...value] = entry.split('=');
      return [key, value.join('=')];
    }),
  );

export const describeMemberEdit = ({ before, after }: Pick<Change, 'before' | 'after'>): string =>
  describeEdit({ differences: differencesOf(settingsOf(parseList(before)), settingsOf(parseList(after))) });
