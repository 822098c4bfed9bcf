/** Assesses a cluster once for all of its viewers. */

import type { Assessment, BriefingItem } from '#core/wire/briefing.ts';
import type { HistoryPoint } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { situationOf } from '../problems/situation.ts';
import { assess, assessAtTime } from '../verdict/assess.ts';
import { dataGapMs, isInDataGap, noDataFor } from '../verdict/recording-gap.ts';
import { briefingOf } from './briefing.ts';
import { statementOf } from './statement.ts';

const assessments = new WeakMap<ClusterSnapshot, Assessment>();

/** Assesses a live snapshot at its own time. A browser decides by itself when the result has become stale. */
export function assessmentOf(snapshot: ClusterSnapshot): Assessment {
  const assessment = assessments.get(snapshot) ?? {
    verdict: assess(snapshot, snapshot.observedAtMs),
    briefing: briefingOf(situationOf(snapshot, snapshot.observedAtMs)),
  };
  assessments.set(snapshot, assessment);
  return assessment;
}

/** A past snapshot has no incident, so by itself it confirms no outage. */
function asConfirmed(item: BriefingItem): BriefingItem {
  if (item.standing?.outage !== 'unreachable') return item;
  const { unconfirmed: _unconfirmed, ...standing } = item.standing;
  return { ...item, standing };
}

export function assessmentAtTime(snapshot: ClusterSnapshot, moment: HistoryPoint): Assessment {
  const verdict = assessAtTime(snapshot, moment);
  if (moment.state === 'before') return { verdict, briefing: [statementOf('unknown', verdict.sentence)] };
  const hasNoData = verdict.level === 'unknown' && isInDataGap(moment);
  const briefing = hasNoData
    ? [statementOf('unknown', noDataFor(dataGapMs(snapshot, moment.atMs)))]
    : briefingOf(situationOf(snapshot, moment.atMs));
  return { verdict, briefing: moment.unreachable ? briefing.map(asConfirmed) : briefing };
}
