/** Writes the line below the title of a briefing item. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { isShutdown } from '../account/hosts.ts';
import { isInstanceOutage } from '../account/instance-groups.ts';
import { NO_SPARE_VOTER } from '../account/spare-voters.ts';
import { isNotResponding, membersOf } from '../account/topics.ts';
import {
  describeFailedOperation,
  describeErrors,
  describeNoAutostart,
  describeQueues,
} from '../account/why-down.ts';
import { DATABASE_STOPPED, votersReachable } from '../database/quorum.ts';
import { nameList } from '../problems/phrases.ts';
import type { ReasonGroup } from '../problems/reasons.ts';
import { isMemberOutage } from '../problems/record.ts';
import { KINDS } from '../problems/registry.ts';
import type { Situation } from '../problems/situation.ts';
import { paragraph } from '../text/clause.ts';

type Host = NonNullable<AccountProblem['host']>;

const DAEMON_DOWN = ['is up, and refuses connections', 'are up, and refuse connections'] as const;

const HOST_STATES: Readonly<Record<Host, readonly [one: string, many: string]>> = {
  'daemon-down': DAEMON_DOWN,
  'daemon-down-idle': DAEMON_DOWN,
  'daemon-down-unseen': DAEMON_DOWN,
  'daemon-starting': ['is up, and the daemon is starting', 'are up, and the daemons are starting'],
  booting: ['is probably booting', 'are probably booting'],
  'no-response': ['may be down', 'may be down'],
  undetermined: ['may be up or down', 'may be up or down'],
};

function describeHosts({ open }: Account, stated: ReadonlySet<string>): string[] {
  // That a host is silent after its shutdown is no news.
  const silent = open.filter(
    (each) => each.host !== undefined && !(isShutdown(each) && each.host === 'no-response'),
  );
  const byState = Map.groupBy(silent, ({ host = 'undetermined' }) => HOST_STATES[host]);
  const isNamed = byState.size === 1 && silent.every(({ key }) => stated.has(key));
  return [...byState].map(([[one, many], problems]) => {
    const names = isNamed ? '' : ` of ${nameList(membersOf(problems))}`;
    return problems.length === 1 ? `The host${names} ${one}.` : `The hosts${names} ${many}.`;
  });
}

/** Returns what a reason adds to the title and to the list of instances. */
function describeReason(
  group: ReasonGroup,
  stated: ReadonlySet<string>,
  account: Account,
  situation: Situation,
): string {
  const { first, problems, reason } = group;
  const { quorum, product, snapshot } = situation;
  const { code, key, subject } = first;
  const problem = account.open.find((each) => each.key === key);
  if (reason.level === 'notice' || code === 'workload-down' || isInstanceOutage(first)) return '';
  if (problem && isMemberOutage(problem) && (problem.starting ?? problem.state === 'recovering')) return '';
  if (code === 'quorum-lost')
    return `${votersReachable(quorum, snapshot)}, ${quorum.needed} needed. ${DATABASE_STOPPED}`;
  if (code === 'healed') return `${product} evacuated ${nameList(reason.members)} after a failure.`;
  // A long title only counts the instances that wait.
  if (code === 'evacuated-too-long' && first.state === 'present') return reason.text;
  // The title does not say that instances still run there, and that the host must stay on.
  if (code === 'evacuation-incomplete' && first.state === 'present') return reason.text;
  if (problem?.host !== undefined && isNotResponding(problem)) return '';
  // The title of these problems does not say why Rollcall reports them.
  const needsReason = subject.kind === 'cluster' || (problem !== undefined && isMemberOutage(problem));
  if (problems.some((each) => !stated.has(each.key))) return reason.text;
  return needsReason ? (KINDS[code].detail?.(group, situation) ?? reason.text) : '';
}

/** Of all consequences, only a database that does not respond affects users. */
const describeConsequence = ({ first: { code, state } }: ReasonGroup): string =>
  code === 'electing' && state === 'present' ? 'The cluster database does not respond.' : '';

/** Says why instances are down, where that is known. An operation is quoted only if it concerns the only one. */
export function describeWhyDown({ open, instances }: Account): string[] {
  const down = open.filter(isInstanceOutage);
  const operation = down.length === 1 && down[0] && describeFailedOperation(down[0]);
  if (operation) return [`${operation}.`];
  return [...describeQueues(instances).slice(0, 1), ...describeErrors(open), ...describeNoAutostart(down)];
}

/** `stated` has the keys of the problems that the title states. */
export const detailOf = (
  groups: readonly ReasonGroup[],
  consequences: readonly ProblemRecord[],
  stated: ReadonlySet<string>,
  account: Account,
  situation: Situation,
): string =>
  paragraph(
    ...groups.map((group) =>
      consequences.some(({ key }) => key === group.first.key)
        ? describeConsequence(group)
        : describeReason(group, stated, account, situation),
    ),
    ...describeWhyDown(account),
    ...describeHosts(account, stated),
    account.spareVoters === 0 &&
      account.open.some((each) => isMemberOutage(each) && each.state !== 'recovering')
      ? NO_SPARE_VOTER
      : '',
  );
