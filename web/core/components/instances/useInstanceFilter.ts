import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { instanceId } from '~domain/instances/instance.ts';
import { splitUserTerms } from '~domain/instances/user-filter.ts';
import { instanceMatchesQuery } from '#web/core/api/instance-queries.ts';
import { useAt } from '#web/core/url/at.tsx';
import type { Filter } from '#web/lib/rows.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { filterInstances } from './instance-filter.ts';
import type { InstanceRow } from './instance-rows.ts';

type Filtered = {
  rows: InstanceRow[];
  /** The rows that the text matches, whatever their status. */
  textMatches: InstanceRow[];
  /** False while the proxy has not matched the `user.*` terms. `rows` is then empty. */
  isSettled: boolean;
  /** What the `user.*` terms could not take into account. It can be empty. */
  caveat: string;
};

const unsettled = (caveat: string): Filtered => ({ rows: [], textMatches: [], isSettled: false, caveat });

/** The proxy matches `user.KEY=VALUE` terms, because it does not reveal the values. */
export function useInstanceFilter(cluster: string, all: readonly InstanceRow[], filter: Filter): Filtered {
  const at = useAt();
  const { terms, rest } = splitUserTerms(filter.text);
  const hasTerms = terms.length > 0;
  const { data, error } = useQuery({ ...instanceMatchesQuery(cluster, terms, at), enabled: hasTerms });
  return useMemo(() => {
    const candidates = filterInstances(all, { text: rest, statuses: [] });
    const withStatus = (rows: readonly InstanceRow[]): InstanceRow[] =>
      filterInstances(rows, { ...filter, text: '' });
    const settled = (textMatches: InstanceRow[], caveat: string): Filtered => ({
      rows: withStatus(textMatches),
      textMatches,
      isSettled: true,
      caveat,
    });
    if (!hasTerms) return settled(candidates, '');
    if (error !== null) return unsettled(`Failed to filter: ${error.message}`);
    if (data === undefined) return unsettled('Filtering…');
    const among = (ids: ReadonlySet<string>): InstanceRow[] =>
      candidates.filter((row) => ids.has(instanceId(row)));
    const unknown = withStatus(data.part.observedAtMs === null ? candidates : among(new Set(data.unknown)));
    const caveats = [
      at !== 'live' &&
        'History has no user.* keys. The filter uses the current ones, and misses instances that were deleted or renamed since.',
      unknown.length > 0 &&
        `Omitted because their user.* keys are not known: ${formatCount(unknown.length)}.`,
    ];
    return settled(among(new Set(data.matches)), caveats.filter(Boolean).join(' '));
  }, [all, filter, rest, hasTerms, data, error, at]);
}
