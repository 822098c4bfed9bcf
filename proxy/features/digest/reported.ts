/** The lines of "Worth a look" for what is open now: Rollcall's notices and the server's warnings. */

import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { groupWarnings } from '#core/domain/activity/warning.ts';
import { briefingOf } from '#core/domain/briefing/briefing.ts';
import { listNotices, needsLook, topicOfNotice } from '#core/domain/briefing/notices.ts';
import { parseQualifiedName, qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isWarningOf } from '#core/domain/instances/replicator.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { instanceNameOf } from '#core/domain/problems/kind.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { limitProblem, limitSituation } from '#core/domain/problems/project-view.ts';
import { openProblems, reasonGroups } from '#core/domain/problems/reasons.ts';
import { isOpenProblem, openWithCode, openWithKey } from '#core/domain/problems/record.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { abridge } from '#core/domain/text/abridge.ts';
import { instanceLink, pathOf, sentence } from '#core/domain/text/parts.ts';
import { splitAtNames } from '#core/domain/text/split-at-names.ts';
import type { DigestFinding, DigestPart } from '#core/wire/digest.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Reason } from '#core/wire/verdict.ts';
import type { Warning } from '#core/wire/warning.ts';
import type { ClusterFacts } from './read.ts';

/** `others` describes lines of this kind that do not fit, and links to them. A notice has its `code`. */
export type FindingCandidate = DigestFinding & {
  others: { noun: string; path: string };
  code?: Reason['code'];
  expiresAtMs?: number | null;
};

type Notice = Pick<Reason, 'code' | 'text' | 'members' | 'subjects'> & { problem: string };

/** Captures the name, which ends the path. */
const ENTITY_PATH = /^\/1\.0\/[^?]+\/([^/?]+)/;

const overviewPath = ({ key, atMs }: ClusterFacts): string => pathOf(['clusters', key], { at: atMs });

/** Links the names in a notice. Without any, its first sentence links to the overview, which has the next step. */
function linkNotice(facts: ClusterFacts, { text, members, subjects = [] }: Notice): DigestPart[] {
  const { key, atMs: at } = facts;
  const links = new Map<string, DigestPart>();
  for (const name of members)
    links.set(name, { text: name, path: pathOf(['clusters', key, 'members', name], { at }) });
  for (const { kind, project = 'default', name } of subjects)
    if (kind === 'instance')
      links.set(qualifiedName({ project, name }), instanceLink(key, { project, name }, { at }));
  const pieces = splitAtNames(text, [...links.keys()]);
  if (pieces.some(({ name }) => name))
    // An error can repeat the name, as in a path.
    return pieces.map(
      (piece) =>
        (piece === pieces.find((each) => each.text === piece.text) && links.get(piece.text)) || {
          text: piece.text,
        },
    );
  const [first = ''] = text.split(/\.(?: |$)/, 1);
  return sentence`${{ text: first, path: overviewPath(facts) }}${text.slice(first.length)}`;
}

function findNotices({ snapshot, toMs }: ClusterFacts, projects: readonly string[] | null): Notice[] {
  const situation = situationOf(snapshot, toMs);
  if (projects === null)
    return listNotices(briefingOf(situation), snapshot).map(({ item, code }) => ({
      ...item,
      text: item.title,
      problem: item.key,
      code,
    }));
  const isOwn = ({ code, subject, params }: Detected): boolean =>
    code === 'replicator-failing'
      ? projects.includes(parseQualifiedName(params.id ?? '').project)
      : subject.kind === 'instance' && projects.includes(subject.project ?? 'default');
  const own = openProblems(situation).filter((each) => needsLook(each) && isOwn(each));
  return reasonGroups(
    own.map((each) => limitProblem(each, projects)),
    limitSituation(situation, projects),
  ).map(({ reason, first }) => ({ ...reason, problem: first.key }));
}

export function noticeLines(facts: ClusterFacts, projects: readonly string[] | null): FindingCandidate[] {
  return findNotices(facts, projects).map((notice) => ({
    cluster: facts.key,
    code: notice.code,
    expiresAtMs: openWithKey(notice.problem, facts.snapshot)?.params.notAfterMs ?? null,
    topic: topicOfNotice(notice.code),
    problem: notice.problem,
    parts: linkNotice(facts, notice),
    others: { noun: 'notice', path: overviewPath(facts) },
  }));
}

const isSevere = ({ severity, status }: Warning): boolean => severity === 'high' && status !== 'acknowledged';

/** Whether "Worth a look" has this pause, or this failure with the same error. The digest's activity then only counts it. */
export function isStillOpen({ action, instances, quote }: Entry, snapshot: ClusterSnapshot): boolean {
  if (action === 'warning-began')
    return snapshot.warnings.some((each) => isSevere(each) && each.last_message === quote);
  if (action === 'instance-paused')
    return openWithCode('instance-paused', snapshot).some((each) => instances.includes(instanceNameOf(each)));
  return (
    action === 'instance-backup-created' &&
    quote !== undefined &&
    openWithCode('backup-failed', snapshot).some(
      (each) => instances.includes(instanceNameOf(each)) && each.params.error === quote,
    )
  );
}

function explains({ code, subject, params }: ProblemRecord, warning: Warning): boolean {
  if (code === 'replicator-failing') return isWarningOf(warning, parseQualifiedName(params.id ?? ''));
  const isResource = code === 'pool-unavailable' || code === 'network-unavailable';
  return isResource && ENTITY_PATH.exec(warning.entity_url)?.[1] === encodeURIComponent(subject.name ?? '');
}

export function warningLines(facts: ClusterFacts, projects: readonly string[] | null): FindingCandidate[] {
  const { key: cluster, snapshot } = facts;
  const problems = snapshot.problems?.filter(isOpenProblem) ?? [];
  const unexplained = snapshot.warnings
    .filter(isSevere)
    .filter(
      ({ entity_url }) =>
        !(facts.ignored.includes('replicator-failing') && entity_url.startsWith('/1.0/replicators/')),
    )
    .filter(({ project }) => projects?.includes(project) ?? true)
    .filter((warning) => !problems.some((each) => explains(each, warning)));
  const path = overviewPath(facts);
  return groupWarnings(unexplained).flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const name = ENTITY_PATH.exec(first.entity_url)?.[1];
    const subject = name && qualifiedName({ project: first.project || 'default', name });
    const members = isStandalone(snapshot) ? [] : group.flatMap(({ location }) => location || []);
    const place = [subject && ` for ${subject}`, members.length > 0 && ` on ${nameList(members)}`]
      .filter(Boolean)
      .join('');
    const message = first.last_message === '' ? '.' : `: ${abridge(first.last_message)}`;
    const parts = sentence`${{ text: first.type, path }}${place}${message}`;
    return { cluster, topic: 'Warning', parts, others: { noun: 'warning', path } };
  });
}
