/** URL state of the Activity page, and the URLs of its API. */

import { ACTIVITY_KINDS } from '~wire/activity-kinds.ts';
import type { ActivityKind } from '~wire/activity.ts';
import { type Query, urlOf } from '#web/lib/url.ts';
import { withBasePath } from './base-path.ts';
import { formatList, parseList } from './lists.ts';
import type { Param } from './param.ts';

/** An empty value matches everything. `except` has the IDs of the rows that the digest has named already. */
export type ActivityFilter = Record<
  'text' | 'by' | 'project' | 'member' | 'instance' | 'cluster' | 'except',
  string
> & {
  kinds: readonly ActivityKind[];
};

export const ACTIVITY_FILTER: Param<ActivityFilter> = {
  read(params) {
    const get = (name: string): string => params.get(name) ?? '';
    const kinds = parseList(get('kind'));
    return {
      text: get('q'),
      by: get('by'),
      project: get('project'),
      member: get('member'),
      instance: get('instance'),
      cluster: get('cluster'),
      except: get('except'),
      kinds: ACTIVITY_KINDS.filter((kind) => kinds.includes(kind)),
    };
  },
  write: ({ text, kinds, ...rest }) => ({ q: text, kind: formatList(kinds), ...rest }),
};

export const NO_FILTER = ACTIVITY_FILTER.read(new URLSearchParams());

export const activityApiPath = ({ kinds = [], ...filter }: Partial<ActivityFilter>, query: Query): string =>
  urlOf(withBasePath('/api/activity'), { ...filter, kind: kinds, ...query });
