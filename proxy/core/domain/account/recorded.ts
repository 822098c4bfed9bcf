/** Builds accounts from problem records: those of a snapshot, and those of an episode in the history. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { isFault, overlaps } from '../problems/interval.ts';
import {
  UPGRADE_KEY,
  endOf,
  UNREACHABLE_KEY,
  isMemberOutage,
  isOpenProblem,
  isWithdrawn,
} from '../problems/record.ts';
import type { Situation } from '../problems/situation.ts';
import type { Episode, EpisodeProblem } from '../summary/episodes.ts';
import { spanBetween } from '../summary/incident-span.ts';
import { accountOf } from './account.ts';
import { withoutInstances } from './instance-groups.ts';

export function fromRecord(record: EpisodeProblem): AccountProblem {
  const { key, code, subject, params, level, state, since, end, causedBy, isRepeated, isFlapping } = record;
  return {
    key,
    code,
    subject,
    params,
    severity: level === 'notice' ? 'degraded' : level,
    state: end?.outcome ?? state,
    ...spanBetween(since, end),
    ...(causedBy !== undefined && { causedBy }),
    ...(isRepeated === true && { recurred: true }),
    ...(isFlapping === true && { flapping: true }),
  };
}

export const listsInstances = ({ code }: ProblemRecord): boolean =>
  code === 'workload-down' || code === 'rebooted';

export const accountOfRecords = (records: readonly ProblemRecord[], situation: Situation): Account =>
  accountOf(records.map(fromRecord), { situation });

/** Covers the open faults, and what has ended since the first of them began. It needs no open incident. */
export function currentAccount(problems: readonly ProblemRecord[], situation: Situation): Account {
  const records = problems.filter(
    (each) =>
      (isFault(each) || ((listsInstances(each) || isMemberOutage(each)) && !each.planned)) &&
      !isWithdrawn(each),
  );
  const fromMs = Math.min(...records.filter(isOpenProblem).map(({ since }) => since.atMs));
  const current = records.filter((each) => endOf(each) > fromMs);
  return accountOfRecords(current, situation);
}

/** `records` are all that were recorded during the episode. Pass `situation` only if it is still open. */
export function accountOfEpisode(
  episode: Episode,
  records: readonly ProblemRecord[],
  affected: readonly AffectedInstance[],
  situation: Situation | null = null,
): Account {
  const keys = new Set(episode.problems.map(({ key }) => key));
  const members = new Set(episode.problems.map(({ subject }) => subject.member));
  const lists = records.filter(
    (each) =>
      overlaps(each, episode.since.atMs, endOf(episode)) &&
      listsInstances(each) &&
      (each.code === 'workload-down' || !keys.has(each.key)) &&
      (keys.has(each.causedBy ?? '') ||
        (each.code === 'workload-down' &&
          (members.has(each.subject.member) || keys.has(UNREACHABLE_KEY) || keys.has(UPGRADE_KEY)))),
  );
  // An incident can list a workload that the history no longer has.
  const replaced = new Set(lists.map(({ key }) => key));
  const problems = [...episode.problems.filter(({ key }) => !replaced.has(key)), ...lists];
  const account = accountOf(problems.map(fromRecord), { affected, situation });
  // A workload can have ended before the reboot of its host was found.
  const restarted = new Set(affected.filter(({ outcome }) => outcome === 'restarted').map(qualifiedName));
  const instances = account.instances.flatMap((group) =>
    group.state === 'kept-running' ? withoutInstances(group, restarted) : group,
  );
  return { ...account, instances };
}
