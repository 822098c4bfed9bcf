/** Chooses the headline of the overview and the wall. */
import { currentAccount } from '~domain/account/recorded.ts';
import { titleOf } from '~domain/account/title.ts';
import { topicsOf } from '~domain/account/topics.ts';
import { textParam } from '~domain/problems/kind.ts';
import { hasCurrentRecords, openProblems, reasonGroups } from '~domain/problems/reasons.ts';
import type { Situation } from '~domain/problems/situation.ts';
import { leading } from '~domain/text/clause.ts';
import { leadingReason } from '~domain/verdict/assess.ts';
import type { Account, InstanceGroup } from '~wire/account.ts';
import type { Reason, Verdict } from '~wire/verdict.ts';

export type Headline = Pick<Reason, 'text' | 'members' | 'subjects'> & {
  /** `account` is the title of an outage. `verdict` is the beginning of the verdict's sentence. */
  source: 'account' | 'verdict';
  /** The keys of the problems that `text` states. */
  keys: ReadonlySet<string>;
  /** The instances that an outage of their member still affects. Empty if the data is stale. */
  affected: readonly InstanceGroup[];
};

type Statement = Omit<Headline, 'affected'>;

function outageTitle(account: Account): Statement | null {
  const { cluster, hosts, down } = topicsOf(account);
  const title = cluster.length + hosts.length + down.length > 0 ? titleOf(account) : null;
  if (title === null) return null;
  const members = account.open.flatMap((each) => [each.subject.member ?? '', textParam(each, 'causeMember')]);
  const instances = account.instances.flatMap((group) =>
    group.instances.map((each) => ({ ...each, kind: 'instance' as const, member: group.member })),
  );
  const subjects = account.open.flatMap(({ subject: { kind, name, ...place } }) =>
    kind === 'instance' && name !== null ? { kind, name, ...place } : [],
  );
  return {
    source: 'account',
    text: leading(title),
    members: [...new Set(members)].filter((name) => name !== ''),
    subjects: [...instances, ...subjects],
    keys: title.keys,
  };
}

function verdictStatement({ reasons, sentence }: Verdict, situation: Situation): Statement {
  const reason = leadingReason(reasons);
  if (reason === undefined)
    return { source: 'verdict', text: sentence, members: reasons[0]?.members ?? [], keys: new Set() };
  const group = reasonGroups(openProblems(situation), situation).find(
    (each) => each.reason.code === reason.code && each.reason.level === reason.level,
  );
  const { text, members, subjects = [] } = reason;
  return { source: 'verdict', text, members, subjects, keys: new Set(group?.problems.map(({ key }) => key)) };
}

/** An outage has the same title as in its notifications. Anything else keeps the words of the verdict. */
export function headlineOf(verdict: Verdict, situation: Situation): Headline {
  // The account is in the present tense, so it must not be built from stale records.
  const account = verdict.level !== 'ok' && hasCurrentRecords(situation) ? currentAccount(situation) : null;
  const title = account !== null && verdict.level !== 'unknown' ? outageTitle(account) : null;
  return {
    ...(title ?? verdictStatement(verdict, situation)),
    affected: account?.instances.filter(isAwaited) ?? [],
  };
}

const isAwaited = ({ state, problem, endedAtMs }: InstanceGroup): boolean =>
  problem === undefined && endedAtMs === null && ['down', 'unknown', 'probably-running'].includes(state);
