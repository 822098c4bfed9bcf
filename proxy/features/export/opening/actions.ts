/** Describes operator actions in the opening paragraph. */
import { nameList } from '../../../domain/problems/phrases.ts';
import { formatUtc } from '../../../domain/text/utc.ts';
import { describeAction } from '../../../domain/activity/action.ts';
import { foldRunActions } from '../../../domain/maintenance/maintenance-history.ts';
import type { Occurrence } from '../../../wire/occurrence.ts';
import type { Report } from '../report-data.ts';

const MAX_ACTIONS = 6;

type ActionEvent = Extract<Occurrence, { kind: 'action' }>;

/** Returns the actions that ended in the range, in the order in which they started. */
export const actionsIn = ({ happenings, fromMs, toMs }: Report): ActionEvent[] =>
  happenings.occurrences
    .filter((each) => each.kind === 'action')
    .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
    .toSorted((a, b) => a.action.startedAtMs - b.action.startedAtMs);

export function describeActions(report: Report): string[] {
  const { fromMs, toMs } = report;
  const actions = foldRunActions(actionsIn(report));
  const omitted = actions.length - MAX_ACTIONS;
  const firstMs = Math.min(fromMs, ...actions.map(({ action }) => action.startedAtMs));
  const isOneDay = dayOf(firstMs) === dayOf(toMs - 1);
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => summarizeAction(each, isOneDay)),
    ...(omitted > 0 ? [`${omitted} more actions followed.`] : []),
  ];
}

const dayOf = (atMs: number): string => formatUtc(atMs).slice(0, 10);
const timeOf = (atMs: number): string => formatUtc(atMs).slice(11, 19);

/**
 * Describes an action, for example: `From 03:05:00 to 03:07:12 UTC ana evacuated node-3: 5 instances moved, 2
 * stopped (db-1 and mail).`
 */
function summarizeAction({ atMs, action }: ActionEvent, isOneDay: boolean): string {
  const { startedAtMs, message, instances, stopped = [] } = action;
  const day = isOneDay ? '' : `${dayOf(startedAtMs)} `;
  const endDay = dayOf(startedAtMs) === dayOf(atMs) ? '' : `${dayOf(atMs)} `;
  const [began, ended] = [timeOf(startedAtMs), `${endDay}${timeOf(atMs)}`];
  const time = began === ended ? `At ${day}${began}` : `From ${day}${began} to ${ended}`;
  const what = describeAction({ ...action, by: action.by ?? 'an operator' });
  const names = nameList(stopped, { max: Infinity, total: instances?.stopped ?? 0 });
  const stoppedNames = stopped.length === 0 ? '' : ` (${names})`;
  const why = message === null ? '' : ` Reason: ${message.replace(/\.$/, '')}.`;
  return `${time} UTC ${what}${stoppedNames}.${why}`;
}
