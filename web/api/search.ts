/** Searches for members and instances across all clusters. */
import { queryOptions } from '@tanstack/react-query';
import { SearchAnswer } from '~wire/search.ts';
import { onHost } from '../url/root.ts';
import { get } from './client.ts';

const TYPING_MS = 80;
const GOOD_FOR_MS = 10_000;

/** `except` is a cluster to skip because the page searches it locally. */
export const searchQuery = (text: string, except: string | null) =>
  queryOptions({
    queryKey: ['search', text, except],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, TYPING_MS));
      signal.throwIfAborted();
      const query = new URLSearchParams({ text, ...(except !== null && { except }) });
      return get(SearchAnswer, onHost(`/api/search?${query.toString()}`), signal);
    },
    staleTime: GOOD_FOR_MS,
    gcTime: GOOD_FOR_MS,
  });
