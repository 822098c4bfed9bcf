/** Validates a new silence against the clock and the members and instances that exist. */
import type { Cluster } from '../../cluster/cluster.ts';
import { instanceLabel } from '../../domain/instances/instance.ts';
import { suggest } from '../../domain/text/suggest.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { type ApiResult, quoted } from '../../http/request/query.ts';
import { isTimestamp } from '../../http/request/timestamp.ts';
import { err, ok } from '../../util/result.ts';
import type { SilenceDraft } from '../../wire/alerts.ts';
import type { ApiError } from '../../wire/api.ts';

/** `clusters` are the ones that the silence applies to. */
export function validateSilence(
  draft: SilenceDraft,
  clusters: readonly Cluster[],
  nowMs: number,
): ApiResult<SilenceDraft> {
  const { fromMs, toMs, why } = draft;
  if (!isTimestamp(fromMs) || !isTimestamp(toMs)) return err(INVALID_TIME);
  if (fromMs >= toMs || toMs <= nowMs) return err(ENDS_TOO_EARLY);
  const error = checkSubject(draft, clusters);
  // Replace lone surrogates, which cannot be stored.
  return error === null ? ok({ ...draft, why: why.toWellFormed() }) : err(error);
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
