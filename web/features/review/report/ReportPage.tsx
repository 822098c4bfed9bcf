import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useParams } from 'react-router';
import { rangeStatusHistoryQuery } from '#web/core/api/history-queries.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useZone } from '#web/core/url/display.tsx';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { reviewApiPaths } from '#web/core/url/review-paths.ts';
import { Button, ButtonAnchor } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { boundsOf, extentOf } from '../timeline/bounds.ts';
import { PrintReport, reportQuery, usePrint } from '../timeline/review/PrintReport.tsx';
import { ReportText } from '../timeline/review/ReportText.tsx';
import { periodParam } from '../url/period.ts';

const PERIOD = periodParam({ kind: 'last', range: '7d' });
const DOCUMENT =
  'flex flex-col gap-3 rounded-md border border-line bg-surface px-5 py-4 wrap-anywhere [&_h1]:text-xl [&_h1]:font-medium [&_h2]:mt-3 [&_h2]:text-lg [&_h2]:font-semibold [&_table]:w-full [&_table]:text-sm [&_table]:wrap-normal [&_:is(th,td)]:border-b [&_:is(th,td)]:border-line [&_:is(th,td)]:py-1 [&_:is(th,td)]:pr-4 [&_:is(th,td)]:text-left [&_:is(th,td)]:align-top';

/** The report of a range, as it is downloaded and printed. */
export function ReportPage() {
  const { cluster = '' } = useParams();
  const [zone, paths, [period]] = [useZone(), usePaths(), useParam(PERIOD)];
  const { view, look, nowMs } = useDashboard(cluster);
  useLevelTitle(look, 'Report', view.snapshot.cluster.name);
  // A report is a document, so a range such as the last week ends when the page opens.
  const [openedAtMs] = useState(nowMs);
  const range = boundsOf(period, extentOf(view.snapshot, openedAtMs));
  const { data: markdown, error, refetch } = useQuery(reportQuery({ cluster, range }, zone));
  const { data: statusHistory } = useQuery(rangeStatusHistoryQuery(cluster, { ...range, tail: null }));
  const { mutate: print, isPending } = usePrint({ cluster, range });
  return (
    <main className="flex w-full max-w-5xl flex-col gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <TextLink to={paths.timeline(cluster, { period: range })} className="mr-auto">
          Timeline of this range
        </TextLink>
        <Button look="tool" disabled={statusHistory === undefined} onClick={() => isPending || print()}>
          Print report
        </Button>
        <ButtonAnchor look="tool" href={reviewApiPaths.export(cluster, range, 'md', zone)} download>
          <Icon name="download" className="size-3.5" />
          Download Markdown
        </ButtonAnchor>
      </div>
      <article className={DOCUMENT}>
        {markdown !== undefined ? (
          <ReportText markdown={markdown} />
        ) : error === null ? (
          <p data-awaited role="status" className="text-soft">
            Loading…
          </p>
        ) : (
          <EmptyState
            title="Could not load the report"
            action={<Button onClick={() => void refetch()}>Retry</Button>}
          >
            {error.message}
          </EmptyState>
        )}
      </article>
      {statusHistory && <PrintReport cluster={cluster} statusHistory={statusHistory} range={range} />}
    </main>
  );
}
