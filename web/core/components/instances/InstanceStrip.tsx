/** The strips of an instance list. The rows on screen share one request. */

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { createContext, use, useEffect, useMemo, useState } from 'react';
import { useParams } from 'react-router';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { MAX_SPAN_INSTANCES, availabilityOf, countsPauses } from '~domain/instances/spans.ts';
import { formatShare } from '~domain/text/share.ts';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { Instance } from '~wire/instance.ts';
import { instanceSpansQuery } from '#web/core/api/instance-queries.ts';
import { useAt } from '#web/core/url/at.tsx';
import { toSegments } from '#web/lib/time/intervals.ts';
import { urlOf } from '#web/lib/url.ts';
import { minWidthPx, statusBands } from '../lanes/bands.ts';
import { Track } from '../lanes/Track.tsx';
import { toSpanIntervals } from './span-states.ts';

const [WIDTH_PX, HEIGHT_PX] = [120, 24];
const BANDS = statusBands(HEIGHT_PX);
/** Rows that only scroll past are not requested. */
const SETTLE_MS = 150;
/** Reverse proxies reject a request line of more than 8 KiB, which would fail the strips of all rows. */
const MAX_QUERY_LENGTH = 7500;

/** Returns the rows whose names fit in one request. The others get no strip. */
export function fitInRequest(rows: Iterable<readonly [string, string]>): (readonly [string, string])[] {
  let room = MAX_QUERY_LENGTH;
  const fits = ([instance]: readonly [string, string]): boolean => {
    const left = room - urlOf('', { instance }).length;
    if (left >= 0) room = left;
    return left >= 0;
  };
  return [...rows].filter(fits).slice(0, MAX_SPAN_INSTANCES);
}

type Strips = {
  /** Subscribes to an instance's spans, and returns an unsubscribe function. A new status reloads them. */
  want(name: string, status: string): () => void;
  spans: InstanceSpans | undefined;
  /** The start of the longest history, so that a short one fills the strips. */
  fromMs: number | null;
  isError: boolean;
};

export const StripsContext = createContext<Strips | null>(null);

export function useStrips(nowMs: number, rangeMs: number): Strips {
  const { cluster = '' } = useParams();
  const at = useAt();
  const [wanted, setWanted] = useState<readonly (readonly [string, string])[]>([]);
  const [want] = useState(() => {
    const rows = new Map<string, string>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    return (name: string, status: string) => {
      rows.set(name, status);
      clearTimeout(timer);
      timer = setTimeout(() => setWanted(fitInRequest(rows)), SETTLE_MS);
      return () => void rows.delete(name);
    };
  });
  const toMs = at === 'live' ? null : at;
  // Long ranges are expensive to read, and a change of status reloads them anyway.
  const stepMs = rangeMs > DAY_MS ? 5 * MINUTE_MS : MINUTE_MS;
  const range = {
    fromMs: Math.ceil(((toMs ?? nowMs) - rangeMs) / stepMs) * stepMs,
    toMs,
    revision: [Math.floor(nowMs / stepMs), wanted],
  };
  const { data: spans, isError } = useQuery({
    ...instanceSpansQuery(
      cluster,
      range,
      wanted.map(([name]) => name),
    ),
    enabled: wanted.length > 0,
    placeholderData: keepPreviousData,
  });
  return useMemo(() => {
    const starts = spans?.instances.flatMap((each) => each.spans[0]?.fromMs ?? []) ?? [];
    return { want, spans, isError, fromMs: starts.length === 0 ? null : Math.min(...starts) };
  }, [want, spans, isError]);
}

export function InstanceStrip({ instance }: { instance: Instance }) {
  const { want, spans: loaded, fromMs = null, isError } = use(StripsContext) ?? {};
  const name = qualifiedName(instance);
  useEffect(() => want?.(name, instance.status), [want, name, instance.status]);
  if (isError) return <span className="text-faint">Failed to load</span>;
  const spans = loaded?.instances.find((each) => qualifiedName(each) === name)?.spans;
  if (loaded === undefined || spans === undefined || fromMs === null) return null;
  const availability = availabilityOf(spans, countsPauses(instance));
  const bounds = { fromMs, toMs: loaded.toMs };
  return (
    <span className="grid h-5 grid-cols-[minmax(0,1fr)_3.5rem] content-center items-center gap-2">
      <svg
        aria-hidden="true"
        viewBox={`0 0 ${WIDTH_PX} ${HEIGHT_PX}`}
        preserveAspectRatio="none"
        height={HEIGHT_PX}
        className="mt-1 w-full"
      >
        <path
          d={`M0 ${BANDS.online.top + 1.5}h${WIDTH_PX}`}
          strokeDasharray="1 2"
          className="stroke-control"
        />
        <Track
          pieces={toSegments(toSpanIntervals(spans), ({ shape }) => shape, minWidthPx, bounds, WIDTH_PX)}
          bands={BANDS}
        />
      </svg>
      {availability !== null && (
        <span className="justify-self-end text-soft">
          {formatShare(availability)}
          <span className="sr-only"> available</span>
        </span>
      )}
    </span>
  );
}
