import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useLocation, useNavigate, useParams, useSearchParams } from 'react-router';
import { useNow } from '#web/core/api/live-context.tsx';
import { clusterQuery } from '#web/core/api/queries.ts';
import { type At, dependsOnAt, invalidAt, parseAt, withAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { formatRelative } from '#web/lib/time/relative.ts';
import { Icon } from '#web/ui/Icon.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { DataGapNote, DataAge, UnreadableNote } from './DataAge.tsx';
import { ShortLivedNote } from './ShortLivedNote.tsx';
import { TimeField } from './TimeField.tsx';
import { TimeSteps } from './TimeSteps.tsx';

/** The banner on pages that show history: the selected time, the state of its data, and time navigation. */
export function HistoryBanner() {
  const [params] = useSearchParams();
  const { pathname } = useLocation();
  const at = parseAt(params);
  if (at === 'live') return <InvalidTimeBanner />;
  return dependsOnAt(pathname) ? <SelectedTimeBanner atMs={at} /> : <KeptTimeBanner atMs={at} />;
}

function KeptTimeBanner({ atMs }: { atMs: number }) {
  const zone = useZone();
  const [params] = useSearchParams();
  const { hash } = useLocation();
  return (
    <section
      aria-label="Selected time"
      className="flex min-h-12 flex-wrap items-center justify-between gap-x-5 border-b border-line bg-accent-tint px-4 py-2 text-sm md:px-6 print:hidden"
    >
      <p>
        <time dateTime={new Date(atMs).toISOString()} className="font-semibold">
          {formatFull(atMs, zone)}
        </time>{' '}
        stays selected, but does not apply to this page.
      </p>
      <TextLink
        to={{ search: withAt(params, 'live').toString(), hash }}
        look="banner"
        className="font-semibold"
      >
        Return to live
      </TextLink>
    </section>
  );
}

/** Shown when the time in the URL is invalid. The page then shows live data. */
function InvalidTimeBanner() {
  const [params] = useSearchParams();
  return (
    <BannerFrame>
      <p className="min-w-0">
        <strong>Showing live data.</strong> The URL contains “
        <UntrustedText text={invalidAt(params) ?? ''} />
        ”, which is not a valid time. Use the format <code>2026-11-20T03:12:07Z</code>.
      </p>
      <GoToTime />
      <TextLink to={{ search: withAt(params, 'live').toString() }} replace look="banner">
        Stay live
      </TextLink>
    </BannerFrame>
  );
}

/** The range that the timeline link shows on each side of the selected time. */
const TIMELINE_MARGIN_MS = 30 * 60_000;

function SelectedTimeBanner({ atMs }: { atMs: number }) {
  const zone = useZone();
  const presentMs = useNow('live');
  const [params] = useSearchParams();
  const paths = usePaths(atMs);
  const { cluster } = useParams();
  const { data: view } = useQuery({ ...clusterQuery(cluster ?? '', atMs), enabled: false });
  const gap = view?.moment?.blind ?? null;
  const unreadable = view?.moment?.unreadable ?? 0;
  const range = { fromMs: atMs - TIMELINE_MARGIN_MS, toMs: Math.min(atMs + TIMELINE_MARGIN_MS, presentMs) };
  return (
    <BannerFrame isInGap={gap !== null}>
      <div className="flex min-w-0 flex-1 basis-72 flex-wrap items-baseline gap-x-2">
        <h2 className="text-lg">
          <Icon name="clock" className="mr-2 -mt-0.5" />
          Viewing{' '}
          <time dateTime={new Date(atMs).toISOString()} className="font-semibold whitespace-nowrap">
            {formatFull(atMs, zone)}
          </time>
        </h2>
        <p className="text-sm">
          {atMs > presentMs ? 'This time is in the future.' : formatRelative(atMs, presentMs)}
          {view !== undefined && <DataAge view={view} atMs={atMs} />}
        </p>
      </div>
      <TimeSteps atMs={atMs} presentMs={presentMs} cluster={cluster ?? null} view={view} />
      <GoToTime atMs={atMs} />
      <p className="flex flex-wrap gap-x-4 text-sm">
        {cluster !== undefined && range.fromMs < range.toMs && (
          <TextLink to={paths.timeline(cluster, { period: range })} look="banner">
            Show in timeline
          </TextLink>
        )}
        {cluster !== undefined && atMs < presentMs && (
          <TextLink to={paths.compare(cluster, atMs)} look="banner">
            Compare with now
          </TextLink>
        )}
        <TextLink to={{ search: withAt(params, 'live').toString() }} look="banner" className="font-semibold">
          Return to live
        </TextLink>
      </p>
      {gap !== null && <DataGapNote gap={gap} atMs={atMs} />}
      <ShortLivedNote
        shortLivedFromMs={view?.moment?.shortLivedFromMs}
        atMs={atMs}
        nowMs={presentMs}
        className="basis-full text-sm"
      />
      {unreadable > 0 && <UnreadableNote count={unreadable} />}
    </BannerFrame>
  );
}

/** Shows the current page at the entered time. */
function GoToTime({ atMs }: { atMs?: number }) {
  const navigate = useNavigate();
  const [params] = useSearchParams();
  const go = (at: At): void =>
    void navigate({ search: withAt(params, at).toString() }, { preventScrollReset: true });
  return <TimeField key={atMs} onGo={go} {...(atMs !== undefined && { atMs })} />;
}

/** `isInGap` is true if the selected time is in a data gap. */
function BannerFrame({ isInGap = false, children }: { isInGap?: boolean; children: ReactNode }) {
  return (
    <section
      aria-label="Selected time"
      className={`moment-band flex flex-wrap items-center gap-x-5 gap-y-2 px-4 py-2 md:px-6 ${isInGap ? 'moment-gap' : ''}`}
    >
      {children}
    </section>
  );
}
