import { useQuery } from '@tanstack/react-query';
import { useAt } from '#web/core/url/at.tsx';
import { resilienceQuery } from './api/resilience.ts';

/** What the predictions assume if healing is neither readable nor configured. */
export function AssumedHealing({ cluster }: { cluster: string }) {
  const { data, error } = useQuery(resilienceQuery(cluster, useAt()));
  if (error !== null) return `Failed to load: ${error.message}`;
  if (data === undefined) return 'Loading…';
  const { state, source } = data.healing;
  return source === 'observed'
    ? 'On (assumed, because a member was healed in the last 30 days)'
    : `${state === 'on' ? 'On' : 'Off'} (assumed)`;
}
