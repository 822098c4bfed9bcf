/** Words the latest edit of a failed instance. The sentence states facts, and claims no cause. */

import type { AccountProblem } from '#core/wire/account.ts';
import type { Edit } from '#core/wire/event.ts';
import { parseAction } from '../activity/format-event.ts';
import { actorClause, actorOf } from '../activity/operator.ts';
import { instanceNameOf } from '../problems/kind.ts';
import { nameList } from '../problems/phrases.ts';
import type { FormatTime } from '../problems/situation.ts';
import { capitalize, leading } from '../text/clause.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { timeRange } from '../text/time-range.ts';
import { truncate } from '../text/truncate.ts';
import { describeDifference } from './differences.ts';
import { isOwnFailure } from './failures.ts';
import { type EditEvidence, type LatestEdit, RESTORED, latestEdits } from './latest-edit.ts';
import { isResourceEdit } from './resource-events.ts';

const MAX_DIFFERENCES = 2;
/** Users choose keys, paths and names, which must not push the next step out of a message. */
const MAX_PART_LENGTH = 80;

const short = (text: string): string => truncate(text, MAX_PART_LENGTH);

function describeAct({ failure, event }: LatestEdit): string {
  const name = instanceNameOf(failure);
  const { inherited, authors } = event.edit ?? {};
  const actor = actorOf(event);
  const { verb: done, noun } = parseAction(event) ?? {};
  if (isResourceEdit(event))
    return leading(actorClause(short(actor ?? ''), `${done} ${noun} ${short(event.subject)} of ${name}`));
  // Of several authors, only one has restored the instance.
  const isRestore = event.action === RESTORED && authors === undefined;
  const [verb, how] = isRestore
    ? ['restored', ' from a snapshot']
    : ['changed', inherited ? ' through a profile' : ''];
  return actor === null
    ? `${name} was ${verb}${how}`
    : leading(actorClause(short(actor), `${verb} ${name}${how}`));
}

function describeTime({ failure, event: { atMs, sinceMs } }: LatestEdit, time: FormatTime): string {
  const healthyAtMs = failure.witnessed ? failure.startedAtMs : failure.startedAfterMs;
  const isEarlier = healthyAtMs !== undefined && atMs < healthyAtMs;
  if (isEarlier && failure.witnessed && sinceMs === undefined)
    return `${formatPreciseDuration(healthyAtMs - atMs)} before the problem began`;
  const when = timeRange(sinceMs ?? atMs, atMs, time);
  return `${when}, ${isEarlier ? 'before' : 'before or after'} the problem began`;
}

function listDifferences({ differences, omitted = 0 }: Edit): string {
  const shown = differences.slice(0, MAX_DIFFERENCES).map(describeDifference).map(short);
  const more = differences.length - shown.length + omitted;
  return `${shown.join(', ')}${more === 0 ? '' : ` and ${more} more`}`;
}

/** Any of these edits can have been rejected, or have changed other keys, so the sentence stands by itself. */
function describeProfileEdits({ event, profiles }: LatestEdit, time: FormatTime): string {
  const [first, last] = [profiles[0], profiles.at(-1)];
  if (first === undefined || last === undefined) return '';
  const users = [...new Set(profiles.map((each) => short(actorOf(each) ?? 'an unknown user')))];
  const names = [...new Set(profiles.map(({ subject }) => short(subject)))];
  // The instance's project can have profiles of the same names.
  const isForeign = (first.project ?? 'default') !== (event.project ?? 'default');
  const what = `${names.length === 1 ? 'profile' : 'profiles'} ${nameList(names)}${isForeign ? ' of project default' : ''}`;
  const when = timeRange(first.atMs, last.atMs, time);
  return ` ${capitalize(what)} ${names.length === 1 ? 'was' : 'were'} edited by ${nameList(users)} ${when}.`;
}

/** Describes at most one edit. It prefers the instances that the message is sent for, and then the newest edit. */
export function describeRecentEdit(
  open: readonly AccountProblem[],
  evidence: () => EditEvidence,
  { news, time }: { news?: ReadonlySet<string> | undefined; time: FormatTime },
): string {
  const failures = open.filter(isOwnFailure);
  if (failures.length === 0) return '';
  const isNews = ({ failure }: LatestEdit): number => Number(news?.has(failure.key) === true);
  const [latest] = latestEdits(failures, evidence()).toSorted(
    (a, b) => isNews(b) - isNews(a) || b.event.atMs - a.event.atMs,
  );
  if (latest === undefined) return '';
  const differences = latest.event.edit === undefined ? '' : listDifferences(latest.event.edit);
  return `${describeAct(latest)} ${describeTime(latest, time)}${differences && `: ${differences}`}.${describeProfileEdits(latest, time)}`;
}
