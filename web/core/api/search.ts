/** Searches for members and instances across all clusters. */

import { queryOptions } from '@tanstack/react-query';
import type { DeletedSearchResponse, SearchResponse } from '~wire/search.ts';
import { urlOf } from '#web/lib/url.ts';
import { withBasePath } from '../url/base-path.ts';
import { get } from './client.ts';

const DEBOUNCE_MS = 80;
const CACHE_TIME_MS = 10_000;

const debouncedQuery = <T>(url: string) =>
  queryOptions({
    queryKey: ['search', url],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
      signal.throwIfAborted();
      return get<T>(url, signal);
    },
    staleTime: CACHE_TIME_MS,
    gcTime: CACHE_TIME_MS,
  });

/** `except` is a cluster to skip because the page searches it locally. */
export const searchQuery = (text: string, except: string | null) =>
  debouncedQuery<SearchResponse>(urlOf(withBasePath('/api/search'), { text, except }));

/** This is a request of its own, so that a busy history does not delay the other results. */
export const deletedSearchQuery = (text: string) =>
  debouncedQuery<DeletedSearchResponse>(urlOf(withBasePath('/api/search/deleted'), { text }));
