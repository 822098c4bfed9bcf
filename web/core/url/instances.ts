/**
 * Columns and sort order of instance lists, such as `?sort=status` or `?sort=-name`. The default is by
 * severity, then by name.
 */

import { FIGURE_NAMES, USAGE_FIGURES } from '~wire/usage-series.ts';
import { formatList, parseList } from './lists.ts';
import { type Param, sortParam } from './param.ts';

/** In display order. */
export const INSTANCE_COLUMNS = [
  'name',
  'status',
  'member',
  'project',
  'type',
  'address',
  'cpu',
  'memory',
  ...FIGURE_NAMES,
  'history',
  'started',
  'created',
  'snapshot',
  'copy',
  'image',
  'architecture',
  'profiles',
  'description',
] as const;
export type InstanceColumn = (typeof INSTANCE_COLUMNS)[number];

export const INSTANCE_SORT = sortParam('sort', INSTANCE_COLUMNS, { column: null, descending: false }, [
  'cpu',
  'memory',
  ...FIGURE_NAMES,
]);

const OPTIONAL_COLUMNS: readonly InstanceColumn[] = [
  'project',
  'type',
  ...FIGURE_NAMES.filter((figure) => !USAGE_FIGURES[figure].isDefaultColumn),
  'created',
  'snapshot',
  'copy',
  'image',
  'profiles',
  'description',
];
export const DEFAULT_INSTANCE_COLUMNS = INSTANCE_COLUMNS.filter(
  (column) => !OPTIONAL_COLUMNS.includes(column),
);

/** The chosen columns, such as `?columns=name,status,type`. Null stands for the defaults that fit. */
export const CHOSEN_COLUMNS: Param<readonly InstanceColumn[] | null> = {
  read(params) {
    const names = parseList(params.get('columns') ?? '');
    return names.length === 0
      ? null
      : INSTANCE_COLUMNS.filter((column) => column === 'name' || names.includes(column));
  },
  write: (columns) => ({
    columns: formatList(INSTANCE_COLUMNS.filter((column) => columns?.includes(column))),
  }),
};

/** The columns for instances that are all on one member or on a standalone server. */
export const HOST_COLUMNS: readonly InstanceColumn[] = INSTANCE_COLUMNS.filter(
  (column) => column !== 'member',
);
