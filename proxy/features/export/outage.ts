/** Finds the worst outage in a time range. */
import { intervalsOf } from '../../domain/intervals.ts';
import { criticalHeadline, createSentenceLookup } from '../../domain/level-sentences.ts';
import type { RangeHistory } from '../../domain/summary.ts';
import { SECOND_MS } from '../../domain/time.ts';
import type { Range } from '../../http/request/range.ts';
import type { StatusHistory } from '../../wire/series.ts';
import type { Level } from '../../wire/verdict.ts';
import { downtimesOf, isDown } from './downtime.ts';
import { type Period, intersect, overlap, overlapOf, periodsOf } from './periods.ts';

export type Outage = {
  /** A sentence without the final period, such as `Quorum was lost`. */
  headline: string;
  /** The cluster's status sentence at the time, or null if `headline` is specific enough. */
  statusSentence: string | null;
  /** The outage's periods, oldest first. They may extend beyond the requested time range. */
  periods: Period[];
};

/** Shorter periods are ignored, such as the brief unknown status right after Rollcall starts. */
const MIN_DURATION_MS = SECOND_MS;

/** Returns null if there was no outage. `trails` may extend beyond `range`, and `happenings` must cover it. */
export function findOutage(trails: StatusHistory, happenings: RangeHistory, range: Range): Outage | null {
  const sentenceAt = createSentenceLookup(happenings.trails, happenings.changes);
  const sentenceOf = (level: Level, { fromMs }: Period): string | null =>
    sentenceAt(Math.max(fromMs, range.fromMs), level);
  const periodsIn = <T extends { fromMs: number }>(
    spans: readonly T[],
    matches: (span: T) => boolean | null,
  ) =>
    periodsOf(intervalsOf(spans, trails, trails.fromMs, trails.toMs), matches).filter(
      (period) => overlap(period, range) > 0,
    );
  const atLevel = (level: Level): Period[] => periodsIn(trails.levels, (span) => span.level === level);
  const down = Object.entries(trails.members)
    .map(([member, spans]) => ({
      member,
      periods: downtimesOf(trails, member).filter((period) => overlap(period, range) > 0),
      isEvacuated:
        periodsIn(spans, (span) => isDown(span) === true && span.status !== 'Evacuated').length === 0,
      isSilent: periodsIn(spans, ({ ours }) => ours === 'silent').length > 0,
    }))
    .filter(({ periods }) => periods.length > 0);

  const critical = Map.groupBy(atLevel('critical'), (period) =>
    criticalHeadline(sentenceOf('critical', period)),
  );
  const [lost] = [...critical].toSorted(([, a], [, b]) => overlapOf(b, range) - overlapOf(a, range));
  if (lost !== undefined) {
    const [headline, periods] = lost;
    return { headline, statusSentence: null, periods };
  }

  const allDown = Object.values(trails.members)
    .map((spans) => periodsIn(spans, (span) => span.ours === 'absent' || isDown(span)))
    .reduce<Period[]>(intersect, down.length > 1 ? (down[0]?.periods ?? []) : [])
    .filter((period) => overlap(period, range) > 0);
  if (allDown.length > 0) {
    const headline = 'No member of the cluster responded';
    return { headline, statusSentence: null, periods: allDown };
  }

  const [worst] = down.toSorted((a, b) => compareOutages(a.periods, b.periods, range));
  if (worst !== undefined) {
    const { member, periods, isSilent, isEvacuated } = worst;
    const wasOfflineFirst = periods.some(({ firstSign }) => firstSign === 'offline');
    const silence = wasOfflineFirst ? 'was offline or did not respond' : 'did not respond';
    const headline = `${member} ${isEvacuated ? 'was evacuated and ' : ''}${isSilent ? silence : 'was offline'}`;
    return { headline, statusSentence: null, periods };
  }

  for (const [level, headline] of OTHER_LEVELS) {
    const periods = atLevel(level).filter(({ ms }) => ms >= MIN_DURATION_MS);
    const [first] = periods;
    if (first !== undefined) {
      return { headline, statusSentence: sentenceOf(level, first), periods };
    }
  }
  return null;
}

export const DEGRADED_HEADLINE = 'The cluster was degraded';

const OTHER_LEVELS = [
  ['unknown', 'The cluster status was unknown'],
  ['degraded', DEGRADED_HEADLINE],
] as const;

/**
 * Sorts the longest outage first. An outage that spans the entire range sorts last, because it is not part of
 * this incident.
 */
function compareOutages(a: readonly Period[], b: readonly Period[], range: Range): number {
  const isOld = (periods: readonly Period[]): boolean =>
    periods.some(({ fromMs, toMs }) => fromMs < range.fromMs && toMs > range.toMs);
  const beganMs = ([first]: readonly Period[]): number => first?.fromMs ?? 0;
  return (
    Number(isOld(a)) - Number(isOld(b)) ||
    overlapOf(b, range) - overlapOf(a, range) ||
    beganMs(b) - beganMs(a)
  );
}
