/** Lists what was done in the range of a report, beside the changes of status. Call within `catchStoreErrors`. */

import { readClusterActivity } from '#core/cluster/activity.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { EntryGroup } from '#core/domain/activity/entries/entry.ts';
import { groupEntries, timeOfGroup } from '#core/domain/activity/entries/rows.ts';
import { describeGroup, plainText } from '#core/domain/activity/entries/sentence.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { Range } from '#core/http/request/range.ts';
import { ACTIVITY_KINDS } from '#core/wire/activity-kinds.ts';
import type { ActivityKind } from '#core/wire/activity.ts';
import { type IncidentChanges, lineOf } from './lead-up/change-line.ts';

const MAX_LINES = 200;
const LISTED: ReadonlySet<ActivityKind> = new Set(['data-removed', 'less-protection', 'access', 'edit']);

/** The report has the failures and the changes of members already, and counts the other events. */
const isListed = ([{ kind, subject, outcome }]: EntryGroup): boolean =>
  subject?.noun !== 'member' && (LISTED.has(kind) || (kind === 'start-stop' && outcome !== undefined));

export async function readRangeChanges(
  cluster: Cluster,
  range: Range,
): Promise<Pick<IncidentChanges, 'laterChanges' | 'otherLaterChanges'>> {
  const { entries } = await readClusterActivity(cluster, { ...range, atMs: range.toMs });
  const groups = groupEntries(entries)
    .filter(isListed)
    .toSorted((a, b) => ACTIVITY_KINDS.indexOf(a[0].kind) - ACTIVITY_KINDS.indexOf(b[0].kind));
  const omitted = groups.length - MAX_LINES;
  return {
    laterChanges: groups.slice(0, MAX_LINES).map((group) => {
      const text = plainText(
        describeGroup(group, { cluster: cluster.key, linkAtMs: null, isProse: true, namesAll: true }),
      );
      const [member = null, other] = new Set(group.flatMap(({ members }) => members));
      return {
        line: lineOf(timeOfGroup(group), [{ text }]),
        member: other ? null : member,
        rank: 'work',
        count: group.length,
      };
    }),
    ...(omitted > 0 && {
      otherLaterChanges: { ...range, label: counted(omitted, 'other change'), detail: null },
    }),
  };
}
