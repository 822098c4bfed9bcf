/** Flattens the timeline into filtered table entries, newest first. */
import { LEVEL_LOOKS } from '../../lib/levels.ts';
import { type Bounds, type Stretch, within } from '../../lib/stretches.ts';
import type { TimelineFilter, TimelineKind } from '../../url/timeline-filter.ts';
import { BLIND_CAUSE_WORDS } from '~wire/moment.ts';
import { type Happening, held } from './happening.ts';
import {
  levelShape,
  oursShape,
  oursWord,
  statusShape,
  statusWord,
} from '../../components/lanes/member-lanes.ts';
import type { TimelineData } from './timeline-data.ts';
import { wantsHappening, wantsWords } from './filter.ts';

export function entriesOf(scene: TimelineData, bounds: Bounds, filter: TimelineFilter): Happening[] {
  const { rows, levels, leaders, blind, happenings } = scene;
  const told = <T>(
    kind: TimelineKind,
    stretches: readonly Stretch<T>[],
    say: (value: T) => Partial<Happening> & { text: string },
  ): Happening[] =>
    within(stretches, bounds).map((stretch) => held(stretch, scene.endMs, { kind, ...say(stretch.value) }));
  const entries = [
    ...told('verdict', levels, (level) => ({
      text: `status ${LEVEL_LOOKS[level].word}`,
      shape: levelShape(level),
    })),
    ...told('leader', leaders, (member) => ({
      member,
      text: member === null ? 'leader unknown' : 'database leader',
    })),
    ...rows.flatMap((row) => {
      const { name: member, status, ours } = row.lane;
      const lane = scene.laneOf(row);
      // Drop the trailing intervals that `endLane` adds. They only mean that no newer data has arrived.
      const said = lane.status.slice(0, status.length);
      const seen = lane.ours.slice(0, ours.length).filter(({ value }) => value !== 'absent');
      return [
        ...told('status', said, (value) => ({
          member,
          text: statusWord(value),
          shape: statusShape(value),
        })),
        ...told('answers', seen, (value) => ({ member, text: oursWord(value), shape: oursShape(value) })),
      ];
    }),
    ...happenings.filter(
      ({ atMs, endMs }) => atMs < bounds.toMs && Math.max(endMs ?? Infinity, atMs + 1) > bounds.fromMs,
    ),
  ];
  // Data gaps ignore the type and member filters. Otherwise, missing data would look like a period without
  // changes.
  const unseen = told('verdict', blind, (cause) => ({ text: BLIND_CAUSE_WORDS[cause], shape: 'unknown' }));
  return [
    ...unseen.filter(({ text }) => wantsWords({ ...filter, member: '' }, null, text)),
    ...entries.filter((entry) => wantsHappening(filter, entry)),
    // The sort is stable, so for equal times the cluster's entries come before the members'.
  ].toSorted((a, b) => b.atMs - a.atMs);
}
