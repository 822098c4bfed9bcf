/** Validates a new silence against the clock and the members and instances that exist. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { suggest } from '#core/domain/text/suggest.ts';
import { TIME_OF_DAY, isTimeZone } from '#core/history/stored/wall-clock.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { type ApiResult, quoted } from '#core/http/request/query.ts';
import { isTimestamp } from '#core/http/request/timestamp.ts';
import { err, ok } from '#core/util/result.ts';
import { MAX_WINDOW_MINUTES, type Recurrence, type SilenceDraft, WEEKDAYS } from '#core/wire/alerts.ts';
import type { ApiError } from '#core/wire/api.ts';
import { type NewSilence, windowAt } from './model/silences.ts';

/** `clusters` are the ones that the silence applies to. */
export function validateSilence(
  draft: SilenceDraft,
  clusters: readonly Cluster[],
  nowMs: number,
): ApiResult<NewSilence> {
  const period = readPeriod(draft, nowMs);
  if (!period.ok) return period;
  const error = checkSubject(draft, clusters);
  // Replace lone surrogates, which cannot be stored.
  return error === null ? ok({ ...draft, ...period.value, why: draft.why.toWellFormed() }) : err(error);
}

type Period = Pick<NewSilence, 'fromMs' | 'toMs' | 'repeat'>;

function readPeriod({ fromMs, toMs, repeat }: SilenceDraft, nowMs: number): ApiResult<Period> {
  if (repeat !== undefined)
    return fromMs === undefined && toMs === undefined ? readRecurrence(repeat, nowMs) : err(ONE_PERIOD);
  if (fromMs === undefined || toMs === undefined) return err(ONE_PERIOD);
  if (!isTimestamp(fromMs) || !isTimestamp(toMs)) return err(INVALID_TIME);
  return fromMs >= toMs || toMs <= nowMs ? err(ENDS_TOO_EARLY) : ok({ fromMs, toMs });
}

const badRecurrence = (message: string, remedy: string): ApiResult<Period> =>
  err(apiError('bad-time', message, remedy));

function readRecurrence(draft: Recurrence, nowMs: number): ApiResult<Period> {
  const { weekdays, time, durationMinutes: minutes, timeZone } = draft;
  if (weekdays.length === 0) return badRecurrence('The silence has no weekday.', 'Select at least one.');
  if (!TIME_OF_DAY.test(time))
    return badRecurrence(`${quoted(time)} is not a time of day.`, 'Use HH:MM, such as 02:30.');
  if (!Number.isInteger(minutes) || minutes < 1 || minutes > MAX_WINDOW_MINUTES)
    return badRecurrence(
      'The duration of the silence is not valid.',
      `Use whole minutes from 1 to ${MAX_WINDOW_MINUTES}.`,
    );
  if (!isTimeZone(timeZone))
    return badRecurrence(
      `There is no time zone ${quoted(timeZone)}.`,
      'Use an IANA name, such as Europe/Berlin or UTC.',
    );
  const repeat = { ...draft, weekdays: WEEKDAYS.filter((day) => weekdays.includes(day)) };
  return ok({ repeat, ...windowAt(repeat, nowMs) });
}

function checkSubject(
  { cluster, member, instance }: SilenceDraft,
  clusters: readonly Cluster[],
): ApiError | null {
  if (member !== null && instance !== undefined) return TWO_SUBJECTS;
  const place = cluster === null ? 'any cluster' : cluster;
  const snapshots = clusters.map(({ view }) => view().snapshot);
  if (member !== null) {
    const lists = snapshots.map(({ members }) => members.map(({ server_name }) => server_name));
    return checkName('member', member, lists, place);
  }
  if (instance === undefined) return null;
  const lists = clusters.map(({ members }) =>
    (members.allInstances().value ?? []).map((each) => instanceLabel(each)),
  );
  return checkName('instance', instanceLabel(instance), lists, place);
}

/** Accepts any name if no list has been read, because the name can then not be checked. */
function checkName(
  kind: 'member' | 'instance',
  name: string,
  lists: string[][],
  place: string,
): ApiError | null {
  const names = lists.flat();
  if (names.length === 0 || names.includes(name)) return null;
  const suggestion = suggest(name, names);
  return apiError(
    `unknown-${kind}`,
    `There is no ${kind} ${quoted(name)} in ${place}.`,
    suggestion === undefined ? `Use the name of an existing ${kind}.` : `Did you mean ${quoted(suggestion)}?`,
  );
}

const ONE_PERIOD = apiError(
  'bad-request',
  'A silence needs exactly one period.',
  'Set either "fromMs" and "toMs", or "repeat".',
);
const INVALID_TIME = apiError(
  'bad-time',
  'The time of the silence is not valid.',
  'Use integer Unix timestamps in milliseconds, up to the year 9999.',
);
const ENDS_TOO_EARLY = apiError(
  'bad-time',
  'The end of a silence must be after its start and in the future.',
);
const TWO_SUBJECTS = apiError(
  'bad-silence',
  'A silence applies to a member or to an instance, not to both.',
  'Set "member" to null to silence the instance.',
);
