import { formatDuration } from '~domain/text/duration.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';

type ConnectionNoteProps = {
  observedAtMs: number | null;
  /**
   * How current the data is. The value is `probes` if the member list is stale but probe results are current,
   * as during a leader election, and `past` if the page shows history.
   */
  freshness: 'live' | 'probes' | 'old' | 'past';
  isStandalone: boolean;
  nowMs: number;
};

const FRESHNESS_LABELS = {
  live: 'live',
  probes: 'partly live',
  old: 'not live',
  past: 'history',
} as const;

const NOTE = 'mr-1 flex items-center gap-1.5 text-sm md:mr-2 md:gap-2';

/** Shows the state of the connection to the proxy and, if there is room, the age of the data. */
export function ConnectionNote({ observedAtMs, freshness, isStandalone, nowMs }: ConnectionNoteProps) {
  const connection = useConnection();
  if (connection.state === 'lost') {
    return (
      <p className={`${NOTE} font-medium`}>
        <StatusShape shape="attention" />
        disconnected
      </p>
    );
  }
  // Show an absolute time: without JavaScript the page never updates, and a relative age would soon be wrong.
  if (connection.state === 'opening' && observedAtMs !== null && freshness !== 'past') {
    return (
      <p className="mr-1 text-sm text-soft max-sm:text-right max-sm:text-xs max-sm:leading-tight max-sm:*:block md:mr-2">
        as of <Timestamp atMs={observedAtMs} nowMs={nowMs} />
      </p>
    );
  }
  const age = observedAtMs === null ? null : `${formatDuration(nowMs - observedAtMs)} ago`;
  const live = connection.state === 'live' && (freshness === 'live' || freshness === 'probes');
  return (
    <p className={`${NOTE} ${freshness === 'old' ? 'font-medium' : 'text-soft'}`}>
      <span
        aria-hidden="true"
        className={`size-1.5 rounded-full ${live ? 'bg-accent' : 'border border-faint'}`}
      />
      <span>
        {connection.state === 'opening' ? 'connecting' : FRESHNESS_LABELS[freshness]}
        {age !== null && (
          <span className={freshness === 'probes' ? 'max-[110rem]:sr-only' : 'max-md:sr-only'}>
            {freshness === 'probes' ? ` · ${isStandalone ? 'data' : 'member list'} ${age}` : ` · ${age}`}
          </span>
        )}
      </span>
    </p>
  );
}
