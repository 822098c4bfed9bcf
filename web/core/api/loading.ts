import { useIsFetching } from '@tanstack/react-query';
import { useState } from 'react';

/** Whether any query is waiting for its first response. */
export const useIsLoading = (): boolean =>
  useIsFetching({ predicate: ({ state }) => state.status === 'pending' }) > 0;

/**
 * Keeps the previous value while the page is loading. Use it for a part of a query key that changes by itself, such as
 * the time: a new key cancels the request for the old one, so a slow request would never finish.
 */
export function useValueAfterLoad<T extends string | number | null>(value: T): T {
  const isLoading = useIsLoading();
  const [held, setHeld] = useState(value);
  if (held === value || isLoading) return held;
  setHeld(value);
  return value;
}
