/** The settings that history keeps, so that an edit is found after a restart. They have no hidden value and no digest. */

import type { Setting, Settings } from './differences.ts';

/** Null stands for a hidden value. */
type Values = Record<string, string | null>;
export type SavedSettings = { own: Values; inherited: Values };

/** Instances with the same settings share one object. */
const saved = new WeakMap<Settings, SavedSettings>();

export function toSavedSettings(settings: Settings): SavedSettings {
  const valuesOf = (inherited: boolean): Values =>
    Object.fromEntries(
      Object.entries(settings).flatMap(([key, { value, isShown, isInherited = false }]) =>
        isInherited === inherited ? [[key, isShown ? value : null]] : [],
      ),
    );
  const result = saved.get(settings) ?? { own: valuesOf(false), inherited: valuesOf(true) };
  saved.set(settings, result);
  return result;
}

/** All hidden values are alike in the result. */
export function fromSavedSettings({ own, inherited }: SavedSettings): Settings {
  const entriesOf = (values: Values, isInherited: boolean): [string, Setting][] =>
    Object.entries(values).map(([key, value]) => [
      key,
      { value: value ?? '', isShown: value !== null, isInherited },
    ]);
  return Object.fromEntries([...entriesOf(own, false), ...entriesOf(inherited, true)]);
}
