import { useLocation, useNavigate, useSearchParams } from 'react-router';
import { HOUR_MS, MINUTE_MS } from '~domain/time.ts';
import { useNow, useReadClock } from '#web/core/api/live-context.tsx';
import { dependsOnAt, parseAt, withAt } from '#web/core/url/at.tsx';
import { useDisplay } from '#web/core/url/display.tsx';
import { pagePaths } from '#web/core/url/paths.ts';
import { permalinkAt } from '#web/core/url/permalink.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { Modal } from '#web/ui/Modal.tsx';
import { useCluster } from '../useCluster.tsx';
import { TimeField } from './TimeField.tsx';

const PRESETS = [
  { label: '5 minutes ago', agoMs: 5 * MINUTE_MS },
  { label: '1 hour ago', agoMs: HOUR_MS },
  { label: '24 hours ago', agoMs: 24 * HOUR_MS },
  { label: '7 days ago', agoMs: 7 * 24 * HOUR_MS },
] as const;

/** Lets the user enter a time or pick a preset, then shows the current page or the overview at that time. */
export function GoToTimeDialog({ onClose }: { onClose(): void }) {
  const navigate = useNavigate();
  const { pathname } = useLocation();
  const [params] = useSearchParams();
  const at = parseAt(params);
  const cluster = useCluster();
  const display = useDisplay();
  const presentMs = useNow('live');
  const readClock = useReadClock();
  const staysOnPage = dependsOnAt(pathname);
  const go = (atMs: number): void => {
    const paths = pagePaths(display, atMs);
    if (staysOnPage)
      void navigate({ pathname, search: withAt(params, atMs).toString() }, { preventScrollReset: true });
    else void navigate(cluster === undefined ? paths.home : paths.cluster(cluster));
    onClose();
  };
  return (
    <Modal label="Go to time" onClose={onClose}>
      <div className="flex flex-col gap-3 overflow-y-auto px-5 py-4">
        <p className="text-soft">
          View {staysOnPage ? 'this page' : 'the overview'} at an earlier time. You can also paste a time from
          an alert or a log.
        </p>
        <TimeField inDialog onGo={go} {...(at !== 'live' && { atMs: at })} />
        <ul className="flex flex-wrap gap-2 pt-1">
          {PRESETS.map(({ label, agoMs }) => (
            <li key={label}>
              <Button
                look="tool"
                title={formatFull(presentMs - agoMs, display.zone)}
                onClick={() => go(toSecond(presentMs - agoMs))}
              >
                {label}
              </Button>
            </li>
          ))}
        </ul>
        {at === 'live' && staysOnPage && (
          <p className="flex flex-wrap items-center gap-3 border-t border-line pt-3 text-soft">
            Share this page at the current time:
            <CopyButton
              text={() => permalinkAt(readClock())}
              label="Copy permalink"
              caption="Copy permalink"
            />
          </p>
        )}
      </div>
    </Modal>
  );
}

const toSecond = (atMs: number): number => atMs - (atMs % 1000);
