import { useQueries } from '@tanstack/react-query';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { DataAge } from '../dashboard/WallAge.tsx';
import { Clock, QuorumNote } from '../dashboard/WallFooter.tsx';
import { lastIncidentQuery } from '../dashboard/WallLastIncident.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { useWallDisplay } from '../wall-display.ts';
import type { WallSummary } from '../wall-summary.ts';
import { voterWarnings } from './voter-warning.ts';

type SiteFooterProps = { clusters: readonly WallSummary[]; listedAtMs: number; isCutOff: boolean };

export function SiteFooter({ clusters, listedAtMs, isCutOff }: SiteFooterProps) {
  const { show } = useWallDisplay();
  const nowMs = useNow();
  const isCalm = clusters.every(({ level, incident }) => level === 'ok' && incident === undefined);
  const warnings = show.includes('quorum') ? voterWarnings(clusters) : [];
  return (
    <footer className="site-footer">
      {warnings.length > 0 && <QuorumNote shape="attention" texts={warnings} />}
      {warnings.length === 0 && isCalm && show.includes('activity') && (
        <LastIncident clusters={clusters} nowMs={nowMs} />
      )}
      <DataAge
        observedAtMs={listedAtMs}
        rollCallIntervalMs={Math.min(...clusters.map(({ rollCallIntervalMs }) => rollCallIntervalMs))}
        nowMs={nowMs}
        state={isCutOff ? 'not live · ' : null}
      />
      {show.includes('clock') && <Clock nowMs={nowMs} />}
    </footer>
  );
}

const retryAfterFailure = ({ state }: { state: { status: string } }): number | false =>
  state.status === 'error' && MINUTE_MS;

/** It is mounted again after every incident, so it polls only after a failure. */
function LastIncident({ clusters, nowMs }: { clusters: readonly WallSummary[]; nowMs: number }) {
  const results = useQueries({
    queries: clusters.map(({ key }) => ({
      ...lastIncidentQuery(key, null),
      refetchInterval: retryAfterFailure,
    })),
  });
  const ends = results.flatMap(({ data }) => data?.endedAtMs ?? []);
  if (ends.length === 0 || results.some(({ isSuccess }) => !isSuccess)) return null;
  const text = `Last incident ${formatDuration(nowMs - Math.max(...ends))} ago`;
  return <FittingText plain texts={[text, '']} className="flex-1 text-[1.4em] text-soft" />;
}
