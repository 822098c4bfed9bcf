/** The columns of the members table that the home page of a small site shows. */

import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Column } from '#web/core/url/overview.ts';
import { fitNameColumns } from '#web/ui/name-columns.ts';
import type { RowColumn } from '#web/ui/TableRow.tsx';
import { MEMBER_COLUMN_DEFS, historyColumnFor } from '../overview/member-columns.tsx';
import type { MemberRow } from '../overview/member-rows.ts';

export const SERVER_COLUMNS: readonly Column[] = [
  'name',
  'status',
  'load',
  'memory',
  'storage',
  'instances',
  'history',
];

/** Members are indented below their cluster. Must match server-table.css. */
const INDENT_REM = 1;

const namesOf = (snapshot: ClusterSnapshot): string[] =>
  isStandalone(snapshot) ? [snapshot.cluster.name] : snapshot.members.map(({ server_name }) => server_name);

/** Fits the columns to the names of all servers. Their history strips share the period of the longest record. */
export function serverColumnsFor(
  snapshots: readonly ClusterSnapshot[],
  widthRem: number,
): RowColumn<MemberRow>[] {
  const firstRecordOf = ({ recording, observedAtMs }: ClusterSnapshot): number =>
    recording.firstMs ?? observedAtMs;
  const [oldest] = snapshots.toSorted((a, b) => firstRecordOf(a) - firstRecordOf(b));
  const defs = {
    ...MEMBER_COLUMN_DEFS,
    name: { ...MEMBER_COLUMN_DEFS.name, track: 'minmax(7rem,.6fr)' },
    history: {
      ...(oldest ? historyColumnFor(oldest) : MEMBER_COLUMN_DEFS.history),
      // On a phone, it takes the place of the database role, which this table does not show.
      narrow: 'max-md:col-span-full max-md:row-2 max-md:h-4 max-md:w-14',
    },
  };
  const columns = SERVER_COLUMNS.map((name) => ({ ...defs[name], name, isHead: name === 'name' }));
  // The rows are built for each cluster separately, so the widths are computed from the names alone.
  const sizes = fitNameColumns(
    columns.map(({ name, label, track, isHead }): RowColumn<string> => ({
      ...{ name, label, track, isHead, cell: String },
      ...(isHead && { nameOf: String, besideNameRem: INDENT_REM }),
    })),
    snapshots.flatMap(namesOf),
    widthRem,
  );
  return columns.map((column, index) => {
    const { track, shortNames } = sizes[index] ?? { track: column.track };
    return { ...column, track, ...(shortNames && { shortNames }) };
  });
}
