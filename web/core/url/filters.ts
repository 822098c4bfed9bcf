/**
 * The URL filter for members and instances. A row must match all terms in `?q=` and one of the statuses or
 * probe states in `?status=`. Instance lists also accept traits there, such as `at-limit`.
 */

import type { Filter } from '#web/lib/rows.ts';
import { formatList, parseList } from './lists.ts';
import type { Param } from './param.ts';

export const FILTER: Param<Filter> = {
  read: (params) => ({ text: params.get('q') ?? '', statuses: parseList(params.get('status') ?? '') }),
  write: ({ text, statuses }) => ({ q: text, status: formatList(statuses) }),
};

export const toggleStatus = ({ text, statuses }: Filter, status: string): Filter => ({
  text,
  statuses: statuses.includes(status) ? statuses.filter((other) => other !== status) : [...statuses, status],
});
