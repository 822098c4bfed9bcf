/** URL state of the cluster overview: columns, sort order, member view, details and activity filter. */

import { formatList, parseList } from './lists.ts';
import { type Param, enumParam, sortParam } from './param.ts';

/** In display order. */
export const COLUMNS = [
  'name',
  'status',
  'seen',
  'database',
  'load',
  'memory',
  'available',
  'committed',
  'storage',
  'pool-free',
  'instances',
  'uptime',
  'version',
  'kernel',
  'history',
  'roles',
  'failure-domain',
  'groups',
  'architecture',
  'description',
  'url',
  'message',
] as const;
export type Column = (typeof COLUMNS)[number];

/** The URL is added where there is room for it. */
export const DEFAULT_COLUMNS: readonly Column[] = [
  'name',
  'status',
  'database',
  'load',
  'memory',
  'storage',
  'instances',
  'history',
];

/** The columns of `lxc cluster list` and `incus cluster list`, whose roles take two columns here. */
export const CLI_COLUMNS: readonly Column[] = [
  'name',
  'status',
  'database',
  'roles',
  'failure-domain',
  'architecture',
  'description',
  'url',
  'message',
];

/** Always include the name column, because it contains the row's link. */
const withName = (columns: readonly string[]): Column[] =>
  COLUMNS.filter((column) => column === 'name' || columns.includes(column));

/**
 * The visible columns of the members table, such as `?columns=name,status`. Null selects the default columns
 * that the cluster can fill.
 */
export const VISIBLE_COLUMNS: Param<readonly Column[] | null> = {
  read(params) {
    const text = params.get('columns');
    return text === null ? null : withName(parseList(text));
  },
  write: (columns) => ({ columns: columns === null ? '' : formatList(withName(columns)) }),
};

/** The sort order, such as `?sort=name` or `?sort=-name`. The default is by severity, then by name. */
export const SORT = sortParam('sort', COLUMNS, { column: null, descending: false }, [
  'load',
  'memory',
  'available',
  'committed',
  'storage',
  'pool-free',
  'instances',
  'uptime',
]);

/** The layouts of the member list, selected with a parameter such as `?view=domains`. */
export const ARRANGEMENTS = ['table', 'domains', 'groups'] as const;
export type Arrangement = (typeof ARRANGEMENTS)[number];
export const ARRANGEMENT = enumParam('view', ARRANGEMENTS);

/** `?details=cluster` opens the cluster's details. */
export const DETAILS = enumParam('details', ['none', 'cluster']);
