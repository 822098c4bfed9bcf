import { Link } from 'react-router';
import type { Incident } from '~wire/incident.ts';
import type { IncidentMoments } from '~wire/review.ts';
import { useDisplay } from '../../../../core/url/display.tsx';
import { pagePaths } from '../../../../core/url/paths.ts';
import { reviewPaths } from '../../../../core/url/review-paths.ts';
import type { Bounds } from '../../../../lib/time/intervals.ts';
import { pathAt } from '../../../../lib/time/useKeepAt.ts';
import { rangeOf } from '../incident-range.ts';

/** `moments` is undefined until the review has loaded. */
type MomentLinksProps = { incident: Incident; moments: IncidentMoments | undefined; bounds: Bounds };

/** Links to what the cluster looked like. An open incident has the present in place of an afterward. */
export function MomentLinks({ incident, moments, bounds }: MomentLinksProps) {
  const display = useDisplay();
  const { cluster } = incident;
  const { beforeAtMs = null, duringAtMs = null, afterAtMs = null } = moments ?? {};
  const isOpen = incident.endedAtMs === null;
  const reason = moments === undefined ? 'Not loaded' : 'Not recorded';
  const link = (label: string, path: string | null) =>
    path === null ? (
      <span title={reason} className="text-faint">
        {label}
        <span className="sr-only">: {reason}</span>
      </span>
    ) : (
      <Link to={path} className="text-accent hover:underline">
        {label}
      </Link>
    );
  const dashboard = (atMs: number | null): string | null =>
    atMs === null ? null : pagePaths(display, Math.ceil(atMs)).cluster(cluster);
  const canCompare = beforeAtMs !== null && (isOpen || afterAtMs !== null);
  const span = rangeOf(incident, bounds.toMs);
  // The timeline compares and prints its selection, which must therefore include the recovery.
  const selection = { fromMs: beforeAtMs ?? span.fromMs, toMs: afterAtMs ?? span.toMs };
  const shown = {
    fromMs: Math.min(bounds.fromMs, selection.fromMs),
    toMs: Math.max(bounds.toMs, selection.toMs),
  };
  return (
    <nav
      aria-label="The cluster at the time"
      className="flex flex-wrap gap-x-4 leading-7 *:flex *:gap-x-4 md:ml-auto print:hidden"
    >
      <div>
        <span className="text-faint">Dashboard</span>
        {link('Before', dashboard(beforeAtMs))}
        {link('During', dashboard(duringAtMs))}
        {isOpen ? link('Now', pagePaths(display).cluster(cluster)) : link('After', dashboard(afterAtMs))}
      </div>
      <div>
        <span className="my-1.5 border-l border-control max-sm:hidden" />
        {link(
          `Compare before and ${isOpen ? 'now' : 'after'}`,
          canCompare
            ? pathAt(reviewPaths.compare(cluster, beforeAtMs, afterAtMs), afterAtMs ?? 'live')
            : null,
        )}
        {link(
          'Timeline',
          pathAt(
            reviewPaths.timelineOf(cluster, shown, selection),
            isOpen ? 'live' : (duringAtMs ?? span.fromMs),
          ),
        )}
      </div>
    </nav>
  );
}
