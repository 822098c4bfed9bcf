/** Builds each problem's next step from its kind, and adds the commands and evidence for its subject. */
import { isDown } from '~domain/conditions.ts';
import { isFresh } from '~domain/freshness.ts';
import { isEvacuationIncomplete } from '~domain/maintenance/maintenance.ts';
import type { Detected } from '~domain/problems/kind.ts';
import { openProblems } from '~domain/problems/reasons.ts';
import { LEVEL_RANK, memberDownKey } from '~domain/problems/record.ts';
import { CODES, KINDS } from '~domain/problems/registry.ts';
import { isSensed } from '~domain/problems/sensed.ts';
import { type Situation, situationOf } from '~domain/problems/situation.ts';
import { instanceLabel } from '~domain/instances/instance.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Reason, ReasonSubject } from '~wire/verdict.ts';
import { commandsOf } from '../../lib/cli.ts';

export type NextStep = {
  key: string;
  text: string;
  /** The members and instances that `text` names. */
  members: string[];
  subjects: ReasonSubject[];
  /** The evidence or background for the step. */
  detail?: string;
  /** How lost quorum returns. The link completes the last sentence of `text`. */
  recovery?: { text: string; label: string; url: string };
  serverError?: string | null;
  /** The unreachable members whose last known instances are shown. */
  down?: readonly Member[];
  /** The instances that depend on a pool or network. `names` may be truncated. */
  dependents?: { count: number; names: readonly InstanceRef[] };
  /** A command is null if a name cannot be entered in a terminal. */
  commands: { description: string; command: string | null }[];
};

type Commands = ReturnType<typeof commandsOf>;

function instanceDetails(
  { code }: Detected,
  subject: ReasonSubject,
  { instanceProblems = [] }: ClusterSnapshot,
  cli: Commands,
): Partial<NextStep> {
  const instance = { project: subject.project ?? 'default', name: subject.name };
  const isOutOfMemory = instanceProblems.some(
    ({ project, name, outOfMemory }) => outOfMemory && project === instance.project && name === instance.name,
  );
  const log =
    code === 'instance-restart-loop'
      ? { description: 'Show the console log', command: cli.consoleLog(instance) }
      : { description: 'Show the log', command: cli.instanceLog(instance) };
  const isStopped = code === 'instance-stopped' || code === 'instance-not-restarted';
  return {
    ...(isOutOfMemory && {
      text: `Raise the memory limit of ${instanceLabel(instance, instanceProblems)} or reduce its memory use${isStopped ? ', then start it' : ''}.`,
    }),
    subjects: [subject],
    commands: [log, ...(isStopped ? [{ description: 'Start it', command: cli.start(instance) }] : [])],
  };
}

function detailsOf(
  problem: Detected,
  { snapshot, memberNamed }: Situation,
  cli: Commands,
): Partial<NextStep> {
  const { kind, name, project } = problem.subject;
  if (name === null) return {};
  if (kind === 'instance' && isSensed(problem)) return { subjects: [{ ...problem.subject, kind, name }] };
  if (kind === 'instance') return instanceDetails(problem, { ...problem.subject, kind, name }, snapshot, cli);
  const member = memberNamed(problem.subject.member);
  if (member === undefined) return {};
  const { server_name: host, status, maintenance, unavailable } = member;
  if (kind === 'member') {
    if (status !== 'Evacuated' || problem.planned) return {};
    // A maintenance run restores its member itself.
    const isInRun = snapshot.maintenanceRun?.member === host;
    return {
      serverError: isEvacuationIncomplete(member) ? (maintenance?.error ?? null) : null,
      commands: isInRun ? [] : [{ description: 'Restore the member', command: cli.restore(host) }],
    };
  }
  const dependents = unavailable?.find(
    (each) => each.kind === kind && each.name === name && each.project === project,
  )?.instances;
  return {
    ...(dependents && dependents.count > 0 && { dependents }),
    commands: [
      {
        description: `Show the ${kind}’s configuration`,
        command: kind === 'pool' ? cli.poolConfig(name, host) : cli.networkConfig(name, host, project),
      },
      { description: 'List the server’s warnings', command: cli.warnings() },
    ],
  };
}

/** Returns one step for all instance problems that are only notices, or none if there are no such problems. */
export function instanceNoticeSteps(
  reasons: readonly Reason[],
  snapshot: ClusterSnapshot,
  limit: number,
): NextStep[] {
  const cli = commandsOf(snapshot.cluster.product, snapshot.cluster.serverVersion, isStandalone(snapshot));
  const subjects = reasons
    .filter(({ level }) => level === 'notice')
    .flatMap((reason) => reason.subjects ?? [])
    .filter(({ kind }) => kind === 'instance');
  const instances = new Map(
    subjects.map(({ project = 'default', name }) => [
      instanceLabel({ project, name }, snapshot.instanceProblems ?? []),
      { project, name },
    ]),
  );
  if (instances.size === 0) return [];
  return [
    {
      key: 'instance-notices',
      text: `Check the ${instances.size === 1 ? 'log' : 'logs'} of ${nameList([...instances.keys()])}.`,
      members: [],
      subjects,
      commands: [...instances].slice(0, limit).map(([label, instance]) => ({
        description: `Show the log of ${label}`,
        command: cli.instanceLog(instance),
      })),
    },
  ];
}

function needsStep(problem: Detected, { snapshot, nowMs, memberNamed }: Situation): boolean {
  const { key, code, level, state, awaitsEvidence, subject } = problem;
  if (level === 'notice' || state === 'recovering' || awaitsEvidence) return false;
  // A browser that has lost the proxy must not blame the cluster.
  if (level === 'unknown' && !isFresh(snapshot, snapshot, nowMs)) return false;
  // `downSteps` covers lost quorum and members that are down. Only the restore after healing can follow it.
  const member = subject.kind === 'member' ? memberNamed(subject.member) : undefined;
  if (member === undefined || !isDown(member, snapshot, nowMs)) return code !== 'quorum-lost';
  return member.evacuatedBy !== undefined && key !== memberDownKey(subject.member);
}

/** Returns at most `limit` steps, in the order of the verdict. Problems with the same advice share a step. */
export function nextSteps(
  snapshot: ClusterSnapshot,
  nowMs: number,
  limit: number,
): { steps: NextStep[]; more: number } {
  const cli = commandsOf(snapshot.cluster.product, snapshot.cluster.serverVersion, isStandalone(snapshot));
  const situation = situationOf(snapshot, nowMs);
  const byAdvice = new Map(
    openProblems(situation)
      .filter((problem) => needsStep(problem, situation))
      .toSorted(
        (a, b) => LEVEL_RANK[b.level] - LEVEL_RANK[a.level] || CODES.indexOf(a.code) - CODES.indexOf(b.code),
      )
      .flatMap((problem): [string, Detected][] => {
        const text = KINDS[problem.code].nextStep?.(problem);
        return text === undefined ? [] : [[text, problem]];
      }),
  );
  const steps = [...byAdvice].slice(0, limit).map(([text, problem]) => ({
    key: problem.key,
    text,
    members: problem.members,
    subjects: [],
    commands: [],
    ...detailsOf(problem, situation, cli),
  }));
  return { steps, more: byAdvice.size - steps.length };
}
