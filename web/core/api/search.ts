/** Searches for members and instances across all clusters. */

import { queryOptions } from '@tanstack/react-query';
import type { SearchResponse } from '~wire/search.ts';
import { urlOf } from '#web/lib/url.ts';
import { withBasePath } from '../url/base-path.ts';
import { get } from './client.ts';

const DEBOUNCE_MS = 80;
const CACHE_TIME_MS = 10_000;

/** `except` is a cluster to skip because the page searches it locally. */
export const searchQuery = (text: string, except: string | null) =>
  queryOptions({
    queryKey: ['search', text, except],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
      signal.throwIfAborted();
      return get<SearchResponse>(urlOf(withBasePath('/api/search'), { text, except }), signal);
    },
    staleTime: CACHE_TIME_MS,
    gcTime: CACHE_TIME_MS,
  });
