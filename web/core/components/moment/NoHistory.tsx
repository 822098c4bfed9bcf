import { Link, useSearchParams } from 'react-router';
import { Prose } from '../../../ui/Prose.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { useNow } from '../../api/live-context.tsx';
import { withAt } from '../../url/at.tsx';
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
