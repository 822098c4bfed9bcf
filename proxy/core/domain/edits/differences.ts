/** Compares two readings of a configuration, and words the result for every page and report. */

import type { Difference, Edit } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';

/**
 * One key of a reading: a configuration key, a device such as `disk data`, or an option such as `disk data path`. Unless
 * `isShown`, `value` serves only for the comparison.
 */
export type Setting = { value: string; isShown: boolean; isInherited?: boolean | undefined };
export type Settings = Readonly<Record<string, Setting>>;

/** A key from a cluster can be `constructor`. */
const settingIn = (settings: Settings, key: string): Setting | undefined =>
  Object.hasOwn(settings, key) ? settings[key] : undefined;

/** A configuration key has a dot in its first word, or no second one. */
const isOfDevice = (key: string): boolean => /^[^\s.]+ /.test(key);
/** Such a device only hides an inherited one. */
const isMask = (key: string): boolean => key.startsWith('none ');

/** Devices, profiles and limits decide whether an instance can run, so a shortened list must keep them. */
export const isDecisive = ({ key }: Difference): boolean =>
  isOfDevice(key) || /^(?:profiles$|limits\.)/.test(key);

const rankOf = (difference: Difference): number =>
  isDecisive(difference) ? 0 : hasValues(difference) ? 1 : 2;

/** The most important come first. A device that was added or removed stands for its options. */
export function differencesOf(earlier: Settings, later: Settings): Difference[] {
  const isOfOneReading = (device: string): boolean =>
    isOfDevice(device) && Object.hasOwn(earlier, device) !== Object.hasOwn(later, device);
  const differences = Object.entries({ ...earlier, ...later }).flatMap(([key, setting]): Difference[] => {
    const [before, after] = [settingIn(earlier, key)?.value, settingIn(later, key)?.value];
    if (before === after || isMask(key) || isOfOneReading(key.replace(/ [^ ]+$/, ''))) return [];
    const kind = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed';
    const values = { ...(before !== undefined && { before }), ...(after !== undefined && { after }) };
    return [{ key, kind, ...(setting.isShown && values) }];
  });
  return differences.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || Number(a.key > b.key) - Number(a.key < b.key),
  );
}

const withoutType = (key: string): string => `${key.slice(key.indexOf(' '))} `;

/** Separates the differences that only the edit of a profile can have made. */
export function differencesByOrigin(
  earlier: Settings,
  later: Settings,
): Record<'own' | 'inherited', Difference[]> {
  const all = differencesOf(earlier, later);
  // With another list of profiles, the inherited keys change through the instance's own edit.
  if (all.some(({ key }) => key === 'profiles')) return { own: all, inherited: [] };
  const ownKeys = [earlier, later].flatMap((settings) =>
    Object.keys(settings).filter((key) => settings[key]?.isInherited === false),
  );
  // An instance's device replaces the inherited one of that name, whatever its type.
  const ownDevices = ownKeys.filter(isOfDevice).map(withoutType);
  const isOwn = ({ key }: Difference): boolean =>
    isOfDevice(key) ? ownDevices.some((name) => withoutType(key).startsWith(name)) : ownKeys.includes(key);
  return { own: all.filter(isOwn), inherited: all.filter((each) => !isOwn(each)) };
}

const hasValues = ({ before, after }: Difference): boolean => (before ?? after) !== undefined;

/** Returns the settings that every record of an instance has, also one without `saved` values. */
export function storedSettingsOf({ limits = {}, profiles }: Instance, isInherited = false): Settings {
  const values = {
    'limits.cpu': limits.cpu,
    'limits.memory': limits.memory,
    'disk root size': limits.disk,
    profiles: profiles.join(' '),
  };
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) =>
      value ? [[key, { value, isShown: true, isInherited }]] : [],
    ),
  );
}

/** Returns the net effect of successive edits. A hidden value that was changed twice may be the old one again. */
export function netDifferences(oldestFirst: readonly Difference[]): Difference[] {
  return [...Map.groupBy(oldestFirst, ({ key }) => key)].flatMap(([key, steps]): Difference[] => {
    const [first, last] = [steps[0], steps.at(-1)];
    const [before, after] = [first?.before, last?.after];
    const [isNew, isGone] = [first?.kind === 'added', last?.kind === 'removed'];
    if ((isNew && isGone) || (before !== undefined && before === after)) return [];
    const kind = isNew ? 'added' : isGone ? 'removed' : 'changed';
    return [{ key, kind, ...(before !== undefined && { before }), ...(after !== undefined && { after }) }];
  });
}

export function describeDifference(difference: Difference): string {
  const { key, kind, before = 'unset', after = 'unset' } = difference;
  return hasValues(difference) ? `${key} ${before} → ${after}` : `${key} ${kind}`;
}

const MAX_DESCRIBED = 5;

/** Returns a phrase such as `limits.memory 1GiB → 64MiB, disk data removed`. */
function describeDifferences({ differences, omitted = 0 }: Edit): string {
  const more = Math.max(0, differences.length - MAX_DESCRIBED) + omitted;
  const described = differences.slice(0, MAX_DESCRIBED).map(describeDifference).join(', ');
  return more === 0 ? described : `${described} and ${more} more`;
}

/** Like `describeDifferences`, but also for a profile and for an edit without effect. It is empty if that is unknown. */
export function describeEdit(edit: Edit | undefined): string {
  if (edit === undefined || edit.merged) return '';
  const { differences, instances, inherited } = edit;
  if (differences.length === 0) return instances === 0 ? 'no effect on any instance' : 'no difference found';
  const place = instances === undefined ? '' : `, in ${instances} instance${instances === 1 ? '' : 's'}`;
  return `${describeDifferences(edit)}${inherited ? ', through a profile' : place}`;
}
