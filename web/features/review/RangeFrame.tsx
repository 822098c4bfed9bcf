import { Outlet } from 'react-router';
import { useNow } from '#web/core/api/live-context.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useParam } from '#web/core/url/param.ts';
import { Button } from '#web/ui/Button.tsx';
import { Prose } from '#web/ui/Prose.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { periodParam } from './url/period.ts';

const PERIOD = periodParam();
const TITLE = 'This range is in the future';

/** Replaces a page of the history while the range in its URL has not begun. */
export function RangeFrame() {
  const [nowMs, [period, setPeriod]] = [useNow('live'), useParam(PERIOD)];
  if (period.kind === 'last' || period.fromMs <= nowMs) return <Outlet />;
  return (
    <FutureRange
      fromMs={period.fromMs}
      nowMs={nowMs}
      onLeave={() => setPeriod({ kind: 'last', range: '24h' })}
    />
  );
}

function FutureRange({ fromMs, nowMs, onLeave }: { fromMs: number; nowMs: number; onLeave(): void }) {
  usePageTitle(TITLE);
  return (
    <Prose title={TITLE}>
      <p>
        It begins at <Timestamp atMs={fromMs} nowMs={nowMs} />.
      </p>
      <p className="text-base">
        <Button look="primary" onClick={onLeave}>
          Show the last 24 hours
        </Button>
      </p>
    </Prose>
  );
}
