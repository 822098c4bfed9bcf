import { useQuery } from '@tanstack/react-query';
import type { Look } from '~domain/verdict/look.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { statusStripsQuery } from '#web/core/api/status-strips.ts';
import { useAt } from '#web/core/url/at.tsx';
import type { Column } from '#web/core/url/overview.ts';
import { type MemberRow, namesInstances, rowAgeOf, toRow } from './member-rows.ts';

export type MemberRowSources = {
  snapshot: ClusterSnapshot;
  members: readonly Member[];
  changes: readonly RecordedChange[];
  columns: readonly Column[];
  look: Look;
  nowMs: number;
};

/** How long a changed row stays highlighted. */
const HIGHLIGHT_MS = 5000;

/** Builds a row for each of `members`, and loads their history if a column shows it. */
export function useMemberRows({
  snapshot,
  members,
  changes,
  columns,
  look,
  nowMs,
}: MemberRowSources): MemberRow[] {
  const changed = new Set(
    changes.filter(({ atMs }) => nowMs - atMs < HIGHLIGHT_MS).map(({ member }) => member),
  );
  const strips = useQuery({
    ...statusStripsQuery(snapshot.cluster.key, useAt()),
    enabled: columns.includes('history'),
  });
  const history = strips.data ?? (strips.isError ? null : undefined);
  const hasNames = namesInstances(snapshot);
  return members.map((member) => {
    const row = toRow(member, snapshot, nowMs, look);
    return {
      ...row,
      changed: changed.has(member.server_name),
      namesInstances: hasNames,
      history,
      age: rowAgeOf(row, columns),
    };
  });
}
