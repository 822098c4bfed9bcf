/**
 * Columns and sort order of instance lists, such as `?sort=status` or `?sort=-name`. The default is by
 * severity, then by name.
 */
import { sortParam } from './param.ts';

/** In display order. */
export const INSTANCE_COLUMNS = [
  'name',
  'member',
  'project',
  'type',
  'status',
  'address',
  'cpu',
  'memory',
  'started',
  'created',
  'architecture',
  'profiles',
  'description',
] as const;
export type InstanceColumn = (typeof INSTANCE_COLUMNS)[number];

export const INSTANCE_SORT = sortParam('sort', INSTANCE_COLUMNS, { column: null, descending: false }, [
  'cpu',
  'memory',
]);
