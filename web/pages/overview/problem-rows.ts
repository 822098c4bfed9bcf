/** Turns the open problems into the rows of the problem list. */
import { tally } from '~domain/account/instance-groups.ts';
import { parseQualifiedName, qualifiedName } from '~domain/instances/instance-name.ts';
import { isDown } from '~domain/conditions.ts';
import { evacuationBehind } from '~domain/maintenance/maintenance.ts';
import { type Diagnosis, diagnoseUnreachable, isHostUp } from '~domain/members/unreachable.ts';
import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import type { Detected } from '~domain/problems/kind.ts';
import { downSince, earliest, instanceCount, nameList } from '~domain/problems/phrases.ts';
import { type ReasonGroup, openProblems, reasonGroups } from '~domain/problems/reasons.ts';
import { memberDownKey } from '~domain/problems/record.ts';
import type { Situation } from '~domain/problems/situation.ts';
import type { Reason } from '~wire/verdict.ts';
import { daemonServices } from '../../lib/cli.ts';
import type { Headline } from '../../lib/headline.ts';
import { compareNatural } from '../../lib/natural.ts';
import { type ProblemAction, actionOf } from './problem-actions.ts';

export type ProblemRow = Omit<Reason, 'code'> & {
  key: string;
  isPlanned?: boolean;
  impact: Pick<Reason, 'text' | 'subjects'> | null;
  action: ProblemAction | null;
};

/** A larger group usually has a common cause, so it stays one row with the action for its first subject. */
const MAX_SPLIT = 3;
const MAX_NAMES = 8;

/** Describes the instances that depend on the subjects. Returns null if none is known. */
function impactOf(
  problems: readonly Detected[],
  { affected }: Headline,
  { memberNamed }: Situation,
): ProblemRow['impact'] {
  const [only] = problems.length === 1 ? problems : [];
  const host = memberNamed(only?.subject.member ?? null);
  if (host !== undefined && (only?.code === 'evacuated' || only?.code === 'down-for-maintenance')) {
    const { total = 0, moved = 0, stopped } = evacuationBehind(host)?.progress ?? {};
    if (total === 0) return null;
    return { text: `The evacuation moved ${instanceCount(moved)} and stopped ${stopped}.` };
  }
  const lists = problems.flatMap(({ key, subject: { kind, name, project, member } }) => {
    if (key === memberDownKey(member)) return tally(affected.filter((group) => group.member === member));
    const users = memberNamed(member)?.unavailable?.find(
      (each) => each.kind === kind && each.name === name && each.project === project,
    )?.instances;
    return users ? { total: users.count, names: users.names.map(qualifiedName) } : [];
  });
  const names = lists.flatMap((list) => list.names).slice(0, MAX_NAMES);
  const total = lists.reduce((sum, list) => sum + list.total, 0);
  if (names.length === 0) return null;
  const refs = names.map(parseQualifiedName);
  const subjects = refs.map((ref) => ({ ...ref, kind: 'instance' as const, member: null }));
  return { text: `Affects ${nameList(names, { max: Infinity, total })}.`, subjects };
}

function outageRow(
  diagnosis: Diagnosis,
  open: readonly Detected[],
  headline: Headline,
  situation: Situation,
): ProblemRow {
  const members = diagnosis.members.map(({ server_name }) => server_name);
  const keys = new Set(members.map(memberDownKey));
  const problems = open.filter(({ key }) => keys.has(key));
  const since = earliest(problems.flatMap((each) => each.since ?? [])) ?? downSince(diagnosis.members[0]);
  const commands = daemonServices(situation.snapshot.cluster.product).map(
    ({ installation, start, status }) => ({
      description: `On ${nameList(members)}${installation === null ? '' : ` (${installation})`}`,
      command: isHostUp(diagnosis) ? start : status,
    }),
  );
  return {
    key: `down/${diagnosis.cause}`,
    level: situation.quorum.state === 'lost' ? 'critical' : 'degraded',
    text: diagnosis.finding,
    members,
    sinceMs: since?.atMs ?? null,
    ...(since?.witnessed === false && { witnessed: false }),
    impact: impactOf(problems, headline, situation),
    action: { text: diagnosis.advice, commands, host: members[0] },
  };
}

/** A problem that the headline states gets a row only if the row adds to the headline. */
function rowsOf(group: ReasonGroup, headline: Headline, situation: Situation): ProblemRow[] {
  const isHeadline = group.problems.every(({ key }) => headline.keys.has(key));
  const byAction = Map.groupBy(
    group.problems,
    (problem) => group.problems.length <= MAX_SPLIT && actionOf(problem, situation)?.text,
  );
  return [...byAction.values()]
    .flatMap((problems) => (byAction.size === 1 ? group : reasonGroups(problems, situation)))
    .flatMap(({ reason, first, problems }) => {
      const row = {
        ...reason,
        key: first.key,
        isPlanned: first.planned === true,
        impact: impactOf(problems, headline, situation),
        action: actionOf(first, situation),
      };
      if (!isHeadline) return row;
      // A title omits the details, such as what healing did with a workload. The verdict has them all.
      const hasDetails = headline.source === 'account';
      if (hasDetails && first.code === 'workload-down') return row;
      if (row.action === null && row.level !== 'notice') return [];
      if (hasDetails) return row;
      const place = first.subject.kind === 'instance' ? ` (on ${nameList(reason.members)})` : '';
      const clause = clauseOf(problems, predicateOf(first, 'present'), (names) =>
        nameList(names.toSorted(compareNatural)),
      );
      return { ...row, text: `${clause}${place}.` };
    });
}

/** Members that are down come first, led by those that only need their daemon started. The rest is worst first. */
export function problemRows(situation: Situation, headline: Headline): ProblemRow[] {
  const { snapshot, nowMs } = situation;
  const open = openProblems(situation);
  const down = snapshot.members.filter((member) => isDown(member, snapshot, nowMs));
  const downKeys = new Set(down.map(({ server_name }) => memberDownKey(server_name)));
  // Starting the members is what restores quorum, and their outage explains any lack of evidence.
  const isCovered = ({ key, code, awaitsEvidence }: Detected): boolean =>
    down.length > 0 && (downKeys.has(key) || code === 'quorum-lost' || awaitsEvidence === true);
  const others = open.filter((problem) => !isCovered(problem));
  return [
    ...diagnoseUnreachable(down, snapshot, nowMs)
      .toSorted((a, b) => Number(isHostUp(b)) - Number(isHostUp(a)))
      .map((diagnosis) => outageRow(diagnosis, open, headline, situation)),
    ...reasonGroups(others, situation)
      .toSorted((a, b) => urgencyOf(b) - urgencyOf(a))
      .flatMap((group) => rowsOf(group, headline, situation)),
  ];
}

/** Planned work must not be collapsed behind other notices. */
const urgencyOf = ({ first }: ReasonGroup): number =>
  first.level === 'notice' ? Number(first.planned === true) : 2;
