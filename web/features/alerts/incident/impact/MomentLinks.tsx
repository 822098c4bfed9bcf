import type { Incident } from '~wire/incident.ts';
import type { IncidentMoments } from '~wire/review.ts';
import { useTerms } from '#web/core/components/useTerms.ts';
import { usePaths } from '#web/core/url/paths.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { rangeOf } from '../incident-range.ts';

/** More would not fit on the timeline's screen, and would only make the link long. */
const MAX_FIRST_MEMBERS = 16;

/** `moments` is undefined until the review has loaded. */
type MomentLinksProps = { incident: Incident; moments: IncidentMoments | undefined; bounds: Bounds };

/** Links to what the cluster looked like. An open incident has the present in place of an afterward. */
export function MomentLinks({ incident, moments, bounds }: MomentLinksProps) {
  const paths = usePaths();
  const terms = useTerms('live');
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
      <TextLink to={path}>{label}</TextLink>
    );
  const dashboard = (atMs: number | null): string | null =>
    atMs === null ? null : paths.at(Math.ceil(atMs)).cluster(cluster);
  const canCompare = beforeAtMs !== null && (isOpen || afterAtMs !== null);
  const span = rangeOf(incident, bounds.toMs);
  // The timeline compares and prints its selection, which must therefore include the recovery.
  const selection = { fromMs: beforeAtMs ?? span.fromMs, toMs: afterAtMs ?? span.toMs };
  const shown = {
    fromMs: Math.min(bounds.fromMs, selection.fromMs),
    toMs: Math.max(bounds.toMs, selection.toMs),
  };
  const members = new Set(incident.problems.flatMap(({ subject }) => subject.member ?? []));
  const first = [...members].slice(0, MAX_FIRST_MEMBERS).join('/');
  return (
    <nav
      aria-label={`The ${terms.cluster} at the time`}
      className="flex flex-wrap gap-x-4 leading-7 *:flex *:gap-x-4 md:ml-auto print:hidden"
    >
      <div>
        <span>Open the dashboard:</span>
        {link('Before', dashboard(beforeAtMs))}
        {link('During', dashboard(duringAtMs))}
        {isOpen ? link('Now', paths.at('live').cluster(cluster)) : link('After', dashboard(afterAtMs))}
      </div>
      <div>
        <span className="my-1.5 border-l border-control max-sm:hidden" />
        {link(
          `Compare before and ${isOpen ? 'now' : 'after'}`,
          canCompare ? paths.at(afterAtMs ?? 'live').compare(cluster, beforeAtMs, afterAtMs) : null,
        )}
        {link(
          'Timeline',
          paths
            .at(isOpen ? 'live' : (duringAtMs ?? span.fromMs))
            .timeline(cluster, { period: shown, selection, ...(first && { first }) }),
        )}
      </div>
    </nav>
  );
}
