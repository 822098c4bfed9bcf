/** Groups the differences that instances inherited by the save of a profile that can have made them. */

import { usesProfile } from './edit-events.ts';
import { type Comparison, type EditRecord, isNear, subjectIdOf } from './evidence.ts';

/** The same differences in instances with the same profiles. */
export type Wave = {
  comparisons: [Comparison, ...Comparison[]];
  /** The `subjectIdOf` each instance. */
  ids: ReadonlySet<string>;
  /** The profile was saved after `sinceMs`, and by about `readAtMs`. */
  sinceMs: number;
  readAtMs: number;
  /** The events that the members sent for these instances, and the times of the first and the last. */
  echoes: EditRecord[];
  echoed: { firstMs: number; lastMs: number } | null;
  /** The waves just before and just after it in any of its instances. */
  previous: Set<Wave>;
  next: Set<Wave>;
};

export const startOf = ({ echoed, readAtMs }: Wave): number =>
  Math.min(echoed?.firstMs ?? readAtMs, readAtMs);

export const isOfProfile = ({ project, evidence }: Comparison, event: EditRecord): boolean =>
  usesProfile({ project: project ?? 'default', profiles: evidence.profiles ?? [] }, event);

export const hasSameProfiles = (a: Comparison, b: Comparison): boolean =>
  a.project === b.project && a.evidence.profiles?.join(' ') === b.evidence.profiles?.join(' ');

export const concerns = (event: EditRecord, { comparisons }: Wave): boolean =>
  isOfProfile(comparisons[0], event) && comparisons.some((each) => isNear(event, each));

/** One save changes all instances at once, so the bounds of their comparisons overlap. */
function groupBySave(alike: readonly Comparison[]): Wave['comparisons'][] {
  const groups: Wave['comparisons'][] = [];
  const ids = new Set<string>();
  for (const each of alike) {
    const open = groups.at(-1);
    if (open && each.sinceMs < open[0].atMs && isNear(open[0], each) && !ids.has(subjectIdOf(each))) {
      open.push(each);
    } else {
      groups.push([each]);
      ids.clear();
    }
    ids.add(subjectIdOf(each));
  }
  return groups;
}

function waveOf(comparisons: Wave['comparisons'], echoOf: ReadonlyMap<Comparison, EditRecord>): Wave {
  const echoes = comparisons.flatMap((each) => echoOf.get(each) ?? []);
  const times = echoes.map(({ evidence }) => evidence.atMs).toSorted((a, b) => a - b);
  const [firstMs, lastMs] = [times[0], times.at(-1)];
  return {
    comparisons,
    ids: new Set(comparisons.map(subjectIdOf)),
    sinceMs: comparisons.reduce((latest, each) => Math.max(latest, each.sinceMs), 0),
    readAtMs: comparisons[0].evidence.atMs,
    echoes,
    echoed: firstMs === undefined || lastMs === undefined ? null : { firstMs, lastMs },
    previous: new Set(),
    next: new Set(),
  };
}

/** Both the comparisons and the result are sorted oldest first. */
export function wavesOf(
  inherited: readonly Comparison[],
  echoOf: ReadonlyMap<Comparison, EditRecord>,
): Wave[] {
  const alike = Map.groupBy(inherited, ({ edit, project, evidence }) =>
    JSON.stringify([edit?.differences, project, evidence.profiles]),
  );
  const waves = [...alike.values()]
    .flatMap(groupBySave)
    .map((comparisons) => waveOf(comparisons, echoOf))
    .toSorted((a, b) => startOf(a) - startOf(b));
  const newest = new Map<string, Wave>();
  for (const wave of waves)
    for (const id of wave.ids) {
      const previous = newest.get(id);
      newest.set(id, wave);
      if (previous !== undefined) wave.previous.add(previous);
      previous?.next.add(wave);
    }
  return waves;
}
