/** Describes operator actions in the opening paragraph. */

import { describeAction } from '#core/domain/activity/action.ts';
import { foldRunActions } from '#core/domain/maintenance/maintenance-history.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { FormatTime } from '#core/domain/problems/situation.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Report } from './report-data.ts';

const MAX_ACTIONS = 6;

export type ActionEvent = Extract<Occurrence, { kind: 'action' }>;

/** Returns the actions that ended in the range, in the order in which they started. */
export const actionsIn = ({ rangeHistory, fromMs, toMs }: Report): ActionEvent[] =>
  rangeHistory.occurrences
    .filter((each) => each.kind === 'action')
    .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
    .toSorted((a, b) => a.action.startedAtMs - b.action.startedAtMs);

export function describeActions(report: Report, time: FormatTime): string[] {
  const actions = foldRunActions(actionsIn(report));
  const omitted = actions.length - MAX_ACTIONS;
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => summarizeAction(each, time)),
    ...(omitted > 0 ? [`${omitted} more actions followed.`] : []),
  ];
}

/** Returns a sentence such as `From 03:05:00 to 03:07:12, ana evacuated node-3: 5 instances moved, 1 stopped (db).` */
function summarizeAction({ atMs, action }: ActionEvent, time: FormatTime): string {
  const { startedAtMs, message, instances, stopped = [] } = action;
  const when =
    atMs - startedAtMs < SECOND_MS ? `At ${time(startedAtMs)}` : `From ${time(startedAtMs)} to ${time(atMs)}`;
  const what = describeAction({ ...action, by: action.by ?? 'an operator' });
  const names = nameList(stopped, { max: Infinity, total: instances?.stopped ?? 0 });
  const stoppedNames = stopped.length === 0 ? '' : ` (${names})`;
  return `${when}, ${what}${stoppedNames}.${message === null ? '' : ` Reason: "${message}"`}`;
}
