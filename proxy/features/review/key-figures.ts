/** The figures with which a range's report begins, as plain text. The monthly digest has them too. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { type Terms, termsOf } from '#core/domain/members/terms.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { REPLICAS_NOTE } from '#core/domain/resources/pools.ts';
import { share } from '#core/domain/resources/usage.ts';
import {
  type ClusterAvailability,
  availability,
  describeAvailableShare,
} from '#core/domain/summary/availability.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatBytes, formatShare as formatPercent } from '#core/domain/text/quantities.ts';
import { formatShare } from '#core/domain/text/share.ts';
import { catchStoreErrors } from '#core/history/read/store-reads.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { NO_HISTORY } from '#core/http/request/at.ts';
import type { Range } from '#core/http/request/range.ts';
import { ok } from '#core/util/result.ts';
import { type GrowthRow, readCapacityGrowth } from './capacity-growth.ts';
import { collectExportData } from './collect.ts';
import type { Findings } from './findings.ts';
import { describeDowntimes } from './opening.ts';
import type { Report } from './report-data.ts';

export type KeyFigure = { label: string; text: string };

/** Memory and four pools. */
export const MAX_CAPACITY_ROWS = 5;

/** `escape` is applied to text from the cluster. */
export function keyFigures(
  { rangeHistory: { incidents = [] }, findings }: Pick<Report, 'rangeHistory' | 'findings'>,
  { fromMs, toMs }: Range,
  times: ClusterAvailability,
  terms: Terms,
  escape = (text: string): string => text,
): KeyFigure[] {
  const known =
    times.recordedShare === 1
      ? ''
      : ` The status is known for ${formatShare(times.recordedShare)} of the range.`;
  const within = incidents.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
  // The digest says so if there was no incident, but it has no line for an open one.
  const open = within.find(({ endedAtMs }) => endedAtMs === null || endedAtMs > toMs);
  const rest = open ? ` Open at the end of the range: ${escape(open.pastTitle ?? open.title)}.` : '';
  return [
    {
      label: 'Availability',
      text: times.availableShare === null ? 'Unknown.' : describeAvailableShare(times, terms) + known,
    },
    ...(within.length === 0 ? [] : [{ label: 'Incidents', text: `${within.length} in total.${rest}` }]),
    { label: 'Instances', text: describeInstances(findings) },
  ];
}

function describeInstances({ instances, instanceAccess }: Findings): string {
  if (instanceAccess === 'none') return 'Unknown, because Rollcall could not read them.';
  const down = describeDowntimes(instances);
  const unknown = instances.filter(
    ({ downtime, outcome, effect }) => !downtime && outcome !== 'keptRunning' && effect !== 'degraded',
  );
  return [
    down === null ? 'None was seen down.' : `${down} in total.`,
    unknown.length > 0 && `The downtime of ${counted(unknown.length, 'affected instance')} is unknown.`,
    instanceAccess === 'some-projects' && 'Rollcall could see only some projects.',
  ]
    .filter(Boolean)
    .join(' ');
}

const signed = (bytes: number): string => `${bytes < 0 ? '−' : '+'}${formatBytes(Math.abs(bytes))}`;

type CapacityCells = [name: string, used: string, total: string, change: string];

export function capacityCells({ pool, member, space, unread, change }: GrowthRow): CapacityCells {
  const name =
    pool === null ? 'Memory' : `Pool ${pool}${member === null ? '' : ` on ${member}, its fullest member`}`;
  if (space === null) return [name, 'unknown', 'unknown', 'unknown'];
  const added = change?.total ? `, ${signed(change.total)} total` : '';
  return [
    unread.length === 0 ? name : `${name}, without ${nameList(unread)}`,
    `${formatBytes(space.used)} (${formatPercent(share(space.used, space.total))})`,
    formatBytes(space.total),
    change === null ? 'unknown' : `${signed(change.used)} used${added}`,
  ];
}

function capacityFigure(row: GrowthRow): KeyFigure {
  const [name, used, total, change] = capacityCells(row);
  const figures = row.space === null ? used : `${used} of ${total}${row.change ? `. Change: ${change}` : ''}`;
  return { label: 'Capacity', text: `${name}: ${figures}.${row.hasReplicas ? ` ${REPLICAS_NOTE}` : ''}` };
}

/** The range must have ended. */
export async function readKeyFigures(
  cluster: Cluster,
  store: HistoryStore,
  range: Range,
  nowMs: number,
): StoreResult<KeyFigure[]> {
  const unrecorded = ok([{ label: 'Availability', text: 'Unknown, because nothing was recorded.' }]);
  const data = await collectExportData(cluster, store, range, nowMs, null, { listsEvents: false });
  if (!data.ok) return data.error === NO_HISTORY ? unrecorded : data;
  const times = availability(data.value.rangeHistory.statusHistory, range.fromMs, range.toMs);
  if (times.cluster.unrecordedMs >= times.allMs) return unrecorded;
  const capacity = await catchStoreErrors(() => readCapacityGrowth(cluster.history, range));
  if (!capacity.ok) return capacity;
  const { rows } = capacity.value;
  const omitted = rows.length - MAX_CAPACITY_ROWS;
  return ok([
    ...keyFigures(
      data.value,
      range,
      times.cluster,
      termsOf(cluster.view().snapshot.cluster.clustered === false),
    ),
    ...rows.slice(0, MAX_CAPACITY_ROWS).map(capacityFigure),
    ...(omitted > 0 ? [{ label: 'Capacity', text: `Not listed: ${counted(omitted, 'emptier pool')}.` }] : []),
  ]);
}
