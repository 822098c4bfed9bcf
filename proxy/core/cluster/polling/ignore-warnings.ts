/** Logs the values of `user.rollcall.ignore` that have entries without effect. */

import { IGNORE_KEY, ignoreWarning } from '#core/domain/instances/instance-ignore.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { escapeControlCharacters } from '#core/util/escape-control-characters.ts';
import type { Instance } from '#core/wire/instance.ts';

/** The values come from the cluster's users, who must not be able to fill the log or the memory. */
const MAX_LOGGED = 100;

/** Warns once for each value, because one profile can set it on thousands of instances. */
export function warnOfInvalidIgnores(
  warn: (message: string) => void,
): (list: readonly Instance[] | null) => void {
  const logged = new Set<string>();
  let checked: readonly Instance[] | null = null;
  return (list) => {
    if (list === null || list === checked) return;
    checked = list;
    const unlogged = list.filter(({ ignore }) => ignore !== undefined && !logged.has(ignore));
    for (const [value, instances] of Map.groupBy(unlogged, ({ ignore = '' }) => ignore)) {
      if (logged.size >= MAX_LOGGED) return;
      const warning = ignoreWarning(value);
      if (warning === null) continue;
      logged.add(value);
      warn(escapeControlCharacters(`${IGNORE_KEY} of ${nameList(instances.map(qualifiedName))}: ${warning}`));
    }
  };
}
