/** Arranges the open problems of a cluster for the pages: one item for each cause, worst first. */

import type { Account, InstanceGroup } from '#core/wire/account.ts';
import type { BriefingItem } from '#core/wire/briefing.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { isOpenSpan } from '../account/account.ts';
import { isInstanceOutage, tally } from '../account/instance-groups.ts';
import { accountOfRecords, currentAccount } from '../account/recorded.ts';
import { NO_SPARE_VOTER, spareVotersOf } from '../account/spare-voters.ts';
import { titleOf } from '../account/title.ts';
import { clauseOfAlike, inState } from '../account/topics.ts';
import { describeErrors } from '../account/why-down.ts';
import { evacuationBehind } from '../maintenance/maintenance.ts';
import { isStandalone } from '../members/standalone.ts';
import { diagnoseUnreachable } from '../members/unreachable.ts';
import type { Detected } from '../problems/finding.ts';
import { resourceOn } from '../problems/kinds/unavailable.ts';
import { earliest, instanceCount, nameList } from '../problems/phrases.ts';
import { type ReasonGroup, currentRecords, openProblems, reasonGroups } from '../problems/reasons.ts';
import { UPGRADE_KEY, isMemberOutage, isOpenProblem } from '../problems/record.ts';
import { KINDS } from '../problems/registry.ts';
import type { Situation } from '../problems/situation.ts';
import { leading, paragraph } from '../text/clause.ts';
import { splitAtNames } from '../text/split-at-names.ts';
import { leadingReason } from '../verdict/assess.ts';
import { MAX_PROBLEMS, adviceByMember, maintenanceStep } from './advice.ts';
import { causesOf, splitByPhase } from './causes.ts';
import { describeWhyDown, detailOf } from './detail.ts';
import { healthyItem, leftStoppedSuffix } from './healthy.ts';
import { type Explained, withStandings } from './standing.ts';
import { isFaultItem } from './statement.ts';

/** This fits one line of the overview on a laptop. */
const MAX_TITLE_LENGTH = 64;

type Groups = readonly [ReasonGroup, ...ReasonGroup[]];

/** Returns the fields that do not depend on the kind of item. */
function factsOf(groups: Groups): Omit<BriefingItem, 'key' | 'title' | 'detail' | 'instances' | 'nextStep'> {
  const [{ reason: worst }] = groups;
  const reasons = groups.map(({ reason }) => reason);
  const problems = groups.flatMap((group) => group.problems);
  // Quorum is lost later than the first member.
  const since = earliest(problems.flatMap((each) => (each.level === worst.level && each.since) || []));
  return {
    level: worst.level,
    members: [...new Set(reasons.flatMap(({ members }) => members))],
    subjects: reasons.flatMap(({ subjects = [] }) => subjects),
    sinceMs: since?.atMs ?? null,
    ...(since?.witnessed === false && { witnessed: false }),
    evidence: reasons.map(({ text }) => text),
    problems: problems.slice(0, MAX_PROBLEMS).map(({ key }) => key),
  };
}

/** An outage or a disruption. Its title counts the instances, because they are listed below it. */
function causeItem(
  key: string,
  groups: Groups,
  records: readonly ProblemRecord[],
  situation: Situation,
): BriefingItem | null {
  const parts = splitByPhase(key, records, situation);
  const account = currentAccount(parts.leading, situation);
  const isAwaited = account.instances.some(isOpenSpan);
  // If only the instances are left, the title says that their member is back.
  const news =
    account.open.length === 0
      ? new Set(account.ended.filter(isMemberOutage).map((each) => each.key))
      : undefined;
  const title = titleOf(account, { maxLength: MAX_TITLE_LENGTH, wraps: true, maxInstanceNames: 0, news });
  if (title === null || (account.open.length === 0 && !isAwaited)) return null;
  // The start of the outage would read as the time of the recovery.
  const isRecovery = !isAwaited && account.open.every(({ state }) => state === 'recovering');
  const facts = { ...factsOf(groups), ...(isRecovery && { sinceMs: null }) };
  const silent = account.open.flatMap(
    ({ host, subject }) => (host && situation.memberNamed(subject.member)) ?? [],
  );
  const findings = diagnoseUnreachable(silent, situation.snapshot, situation.nowMs).map(
    ({ finding }) => finding,
  );
  // A title that says that a domain is back stands for members whose problems have ended.
  const back =
    title.failureDomain === undefined ? [] : account.ended.filter((each) => title.keys.has(each.key));
  const members = [...account.open, ...back].flatMap(({ subject }) => subject.member ?? []);
  // The restarts of an upgrade share its headline, also if the cluster works in between.
  const isRestart = key === UPGRADE_KEY && !title.keys.has(UPGRADE_KEY);
  return {
    ...facts,
    key,
    members: [...new Set([...facts.members, ...members])],
    title: isRestart ? 'The cluster is being upgraded' : leading(title),
    ...(!isRestart && title.failureDomain !== undefined && { failureDomain: title.failureDomain }),
    detail: paragraph(
      isRestart ? `${leading(title)}.` : '',
      detailOf(groups, parts.consequences, title.keys, account, situation),
    ),
    instances: inState(account, 'down', 'stopping', 'unknown', 'probably-running', 'moved', 'restarted'),
    nextStep: account.nextStep,
    ...adviceByMember(
      groups.flatMap(({ problems }) => problems),
      account,
      situation,
    ),
    evidence: [...facts.evidence, ...findings],
  };
}

/** Returns the instances that use an unavailable pool or network. */
const dependentsOf = ({ open }: Account, { memberNamed }: Situation): InstanceGroup[] =>
  open.flatMap(({ subject, startedAtMs, witnessed }) => {
    const { member } = subject;
    const users = resourceOn(memberNamed(member), subject)?.instances;
    if (!users?.count) return [];
    const span = { startedAtMs, witnessed, endedAtMs: null };
    return { state: 'dependent' as const, member, instances: users.names, count: users.count, ...span };
  });

function describeEvacuation({ first: { code }, members: [member, other] }: ReasonGroup): string[] {
  if (member === undefined || other || (code !== 'evacuated' && code !== 'down-for-maintenance')) return [];
  const { total = 0, moved = 0, stopped } = evacuationBehind(member)?.progress ?? {};
  return total === 0 ? [] : [`The evacuation moved ${instanceCount(moved)} and stopped ${stopped}.`];
}

/** Problems of one kind that no outage explains. A notice is a whole sentence, unless it is the headline. */
function ownItem(
  group: ReasonGroup,
  account: Account,
  isHeadline: boolean,
  situation: Situation,
): BriefingItem {
  const { first, reason } = group;
  const [problem, ...others] = account.open;
  const facts = factsOf([group]);
  const item = {
    ...facts,
    key: first.key,
    instances: [...inState(account, 'dependent'), ...dependentsOf(account, situation)],
    nextStep: maintenanceStep(first, situation) ?? (first.awaitsEvidence ? null : account.nextStep),
    ...(!first.awaitsEvidence && adviceByMember(group.problems, account, situation)),
    evidence: describeEvacuation(group),
  };
  const figure = KINDS[first.code].title?.(group);
  if (problem === undefined || first.awaitsEvidence) return { ...item, title: reason.text, detail: '' };
  // The sentence of a notice has its duration where that matters.
  if (reason.level === 'notice' && !isHeadline)
    return { ...item, detail: '', ...(figure ? { title: figure } : { title: reason.text, sinceMs: null }) };
  const down = inState(account, 'down');
  const clause =
    (down.length > 0 ? titleOf(account, { maxInstanceNames: 1 }) : null) ??
    clauseOfAlike([problem, ...others], undefined, nameList);
  const suffix = first.code === 'down-for-maintenance' ? leftStoppedSuffix(group.members, situation) : '';
  const title = figure ?? leading(clause) + suffix;
  if (reason.level === 'notice' || reason.level === 'unknown' || first.subject.kind === 'cluster') {
    const voters = reason.level === 'notice' && spareVotersOf(situation) === 0 ? NO_SPARE_VOTER : '';
    return {
      ...item,
      title,
      detail: paragraph(KINDS[first.code].detail?.(group, situation) ?? reason.text, voters),
    };
  }
  const isResource = first.subject.kind === 'pool' || first.subject.kind === 'network';
  const isOneInstance = isInstanceOutage(first) && tally(down).total === 1;
  return {
    ...item,
    title,
    detail: KINDS[first.code].detail?.(group, situation) ?? describeWhyDown(account).join(' '),
    instances: isOneInstance ? [] : [...down, ...item.instances],
    // The overview shows the detail of its first item only, and the next step refers to the error.
    evidence: [...facts.evidence, ...(isResource ? describeErrors(account.open) : [])],
  };
}

const urgencyOf = ({ first }: ReasonGroup): number =>
  Number(first.level !== 'notice' || first.planned === true || first.code === 'mixed-versions');

/** Explains why an incident is open although the cluster is OK. */
function withOpenIncident(
  item: BriefingItem,
  { snapshot: { incident, problems = [] } }: Situation,
): BriefingItem {
  const awaited = incident?.waitsFor?.find(
    ({ problem }) => problem === null || problems.some((each) => each.key === problem && isOpenProblem(each)),
  );
  return awaited === undefined || isFaultItem(item)
    ? item
    : { ...item, detail: paragraph(item.detail, `The incident stays open until ${awaited.clause}.`) };
}

/** Problems are recorded under a standalone server's host name, which their next steps and evidence keep. */
function withDisplayName(item: BriefingItem, { snapshot }: Situation): BriefingItem {
  if (!isStandalone(snapshot) || !isFaultItem(item)) return item;
  // An instance or a pool can have the name of its host.
  const hosts = item.members.filter((member) => !item.subjects?.some(({ name }) => name === member));
  const parts = splitAtNames(item.title, hosts);
  return { ...item, title: parts.map(({ text, name }) => (name ? snapshot.cluster.name : text)).join('') };
}

export function briefingOf(situation: Situation): BriefingItem[] {
  const records = currentRecords(situation);
  const byKey = new Map(records.map((each) => [each.key, each]));
  const causeOf = causesOf(records, situation);
  const groups = reasonGroups(openProblems(situation), situation);
  const headline = leadingReason(groups.map(({ reason }) => reason));
  // Without a known state, an account would claim more than Rollcall can see.
  const isKnown = headline?.level !== 'unknown';
  const byCause = Map.groupBy(
    groups.flatMap(({ problems }) => problems),
    ({ key }) => {
      const record = byKey.get(key);
      return isKnown && record !== undefined ? causeOf(record) : null;
    },
  );

  const itemsOf = (cause: string | null, problems: readonly Detected[]): Explained[] => {
    const own = reasonGroups(problems, situation);
    const [first, ...others] = own;
    if (cause !== null && first !== undefined && first.reason.level !== 'notice') {
      const parts = records.filter((each) => causeOf(each) === cause);
      const item = causeItem(cause, [first, ...others], parts, situation);
      if (item !== null) return [{ item, problems }];
    }
    return own.map((group) => {
      const account = accountOfRecords(
        group.problems.flatMap(({ key }) => byKey.get(key) ?? []),
        situation,
      );
      const item = ownItem(group, account, group.reason.code === headline?.code, situation);
      return { item, problems: group.problems };
    });
  };
  // Planned work and an upgrade come before the other notices, which the pages collapse.
  const order = groups
    .toSorted(
      (a, b) => Number(b.reason === headline) - Number(a.reason === headline) || urgencyOf(b) - urgencyOf(a),
    )
    .flatMap(({ problems }) => problems.map(({ key }) => key));
  const rankOf = ({ problems: [key = ''] }: BriefingItem): number => order.indexOf(key);
  const explained = [...byCause].flatMap(([cause, problems]) => itemsOf(cause, problems));
  const items = withStandings(explained, byKey, situation)
    .map((item) => withDisplayName(item, situation))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const all = headline === undefined ? [healthyItem(situation), ...items] : items;
  return all.map((item, index) => (index === 0 ? withOpenIncident(item, situation) : item));
}
