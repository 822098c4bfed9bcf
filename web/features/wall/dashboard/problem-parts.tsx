/** The parts of a problem that the walls of a cluster and of a site share. */

import { formatDuration } from '~domain/text/duration.ts';
import type { BriefingItem, Standing } from '~wire/briefing.ts';
import { useZone } from '#web/core/url/display.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { formatClock, formatDay, zoneName } from '#web/lib/time/instant.ts';
import { useWallDisplay } from '../wall-display.ts';

/** A longer next step would make all text too small. */
const MAX_STEP = 110;

/** Keeps a count on the line of its noun or unit. */
export const keepCounts = (text: string): string => text.replaceAll(/(?<=(?:^| )\d+) /g, '\u00a0');

/** Returns the label above a problem's title. It does not repeat the title's "unreachable". */
export const labelBeside = (title: string, label: string): string =>
  label === LEVEL_STYLES.unreachable.label && title.endsWith(' unreachable') ? 'Outage' : label;

/** Returns the next step, or its first sentence, if that is short enough. */
export function shortStepOf({ nextStep }: BriefingItem): string | undefined {
  const whole = nextStep?.text ?? '';
  return [whole, ...whole.split(/(?<=\.) /, 1)].find((each) => each.length <= MAX_STEP);
}

type SinceProps = {
  item: Pick<BriefingItem, 'sinceMs' | 'witnessed'> &
    Partial<Pick<BriefingItem, 'members' | 'failureDomain'>>;
  nowMs: number;
};

export function Since({ item: { sinceMs, witnessed, members = [], failureDomain }, nowMs }: SinceProps) {
  if (sinceMs === null || sinceMs > nowMs) return null;
  const duration = keepUnits(formatDuration(nowMs - sinceMs));
  return (
    <p>
      {failureDomain !== undefined && `${members.length} members, `}
      {witnessed !== false ? `for ${duration}, since ` : `for at least ${duration}, since before `}
      <Time atMs={sinceMs} nowMs={nowMs} />
    </p>
  );
}

/** Says how much is at stake in a cluster that is unreachable. */
export function LastHad({ standing }: { standing: Standing | undefined }) {
  if (standing?.outage !== 'unreachable' || !standing.instances) return null;
  const { instances } = standing;
  return (
    <p className="font-semibold">
      It last had {formatCount(instances)} running {instances === 1 ? 'instance' : 'instances'}.
    </p>
  );
}

/** A time to the minute. It names the zone only if the clock does not. */
export function Time({ atMs, nowMs }: { atMs: number; nowMs: number }) {
  const zone = useZone();
  const { show } = useWallDisplay();
  const day = formatDay(atMs, zone, nowMs);
  const name = zoneName(atMs, zone);
  return (
    <time dateTime={new Date(atMs).toISOString()}>
      {day !== null && `${day}, `}
      {formatClock(atMs, zone).slice(0, 'HH:MM'.length)}
      {(!show.includes('clock') || name !== zoneName(nowMs, zone)) && ` ${name}`}
    </time>
  );
}
