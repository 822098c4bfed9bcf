import { Link, useSearchParams } from 'react-router';
import { useNow } from '#web/core/api/live-context.tsx';
import { withAt } from '#web/core/url/at.tsx';
import { Prose } from '#web/ui/Prose.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type NoHistoryProps = { firstMs: number | null; cluster: string };

/** Replaces the page when the selected time is before the first record. */
export function NoHistory({ firstMs, cluster }: NoHistoryProps) {
  const nowMs = useNow();
  const [params] = useSearchParams();
  return (
    <Prose title="No data for this time">
      <p>
        Rollcall had not started recording <UntrustedText text={cluster} className="font-medium text-ink" />{' '}
        yet
        {firstMs !== null && (
          <>
            : its first record is from <Timestamp atMs={firstMs} nowMs={nowMs} />
          </>
        )}
        .
      </p>
      <p className="flex flex-wrap gap-x-5">
        {firstMs !== null && (
          <Link to={{ search: withAt(params, firstMs).toString() }}>Go to the first record</Link>
        )}
        <Link to={{ search: withAt(params, 'live').toString() }}>Return to live</Link>
      </p>
    </Prose>
  );
}
