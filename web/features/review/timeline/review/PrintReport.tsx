import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { SECOND_MS } from '~domain/time.ts';
import type { StatusHistory } from '~wire/series.ts';
import { getText } from '#web/core/api/client.ts';
import { useZone } from '#web/core/url/display.tsx';
import { reviewApiPaths } from '#web/core/url/review-paths.ts';
import type { Zone } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { PrintLanes } from './PrintLanes.tsx';
import { ReportText } from './ReportText.tsx';
import printStyles from './print.css?url';

type ReportScope = { cluster: string; range: Bounds };
type PrintReportProps = ReportScope & { statusHistory: StatusHistory };

export const reportQuery = ({ cluster, range }: ReportScope, zone: Zone) =>
  queryOptions({
    queryKey: ['report', cluster, range.fromMs, range.toMs, zone],
    queryFn: ({ signal }) => getText(reviewApiPaths.export(cluster, range, 'md', zone), signal),
    retry: false,
    staleTime: 0,
    refetchOnMount: false,
    retryOnMount: false,
    gcTime: 10 * SECOND_MS,
  });

/** A range that follows the current time can move on while its report loads. */
let requestedRange: Bounds | null = null;

/** A browser does not wait for requests once it prints, so the report is loaded first. */
export function usePrint(scope: ReportScope) {
  const [client, zone] = [useQueryClient(), useZone()];
  return useMutation({
    async mutationFn() {
      await client.prefetchQuery(reportQuery(scope, zone));
      requestedRange = scope.range;
      window.print();
    },
  });
}

export function PrintMenuItem(scope: ReportScope) {
  const { mutate, isPending } = usePrint(scope);
  return (
    <Button look="menu" onClick={() => isPending || mutate()}>
      Print report
      {isPending && <span className="ml-auto text-sm text-soft">Loading…</span>}
    </Button>
  );
}

/** Replaces the page with the server's report and the lanes while it is being printed. */
export function PrintReport(props: PrintReportProps) {
  const { mutate: print } = usePrint(props);
  const [isPrinting, setPrinting] = useState(() => printMedia.matches);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const show = (value: boolean): void => {
      if (!value) requestedRange = null;
      // The browser lays out the pages as soon as the listener returns.
      flushSync(() => setPrinting(value));
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'p' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      print();
    };
    window.addEventListener('keydown', onKeyDown, { signal });
    window.addEventListener('beforeprint', () => show(true), { signal });
    window.addEventListener('afterprint', () => show(false), { signal });
    // Print emulation in developer tools changes only the media query.
    printMedia.addEventListener('change', ({ matches }) => show(matches), { signal });
    return () => controller.abort();
  }, [print]);
  return (
    <>
      <link rel="stylesheet" href={printStyles} media="print" />
      {isPrinting &&
        createPortal(<ReportDocument {...props} range={requestedRange ?? props.range} />, document.body)}
    </>
  );
}

const printMedia = matchMedia('print');

function ReportDocument(props: PrintReportProps) {
  const { data = '', error } = useQuery(reportQuery(props, useZone()));
  const [opening = '', ...sections] = data.split(/^(?=## )/m);
  return (
    <article className="print-report">
      {data === '' && (
        <p>{error?.message} The report is not loaded. To print it, select Export, then Print report.</p>
      )}
      <ReportText markdown={opening} />
      <h2>Lanes</h2>
      <div>
        <PrintLanes statusHistory={props.statusHistory} bounds={props.range} />
      </div>
      <ReportText markdown={sections.join('')} />
    </article>
  );
}
