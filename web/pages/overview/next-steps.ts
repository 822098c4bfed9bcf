/** Chooses the next step for each problem with a pool, a network, an instance or a forgotten evacuation. */
import { instanceLabel } from '~domain/instance.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { isStandalone } from '~domain/standalone.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Reason, ReasonCode, ReasonSubject } from '~wire/verdict.ts';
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

const INSTANCE_ADVICE: Partial<Record<ReasonCode, (name: string) => string>> = {
  'instance-stopped': (name) =>
    `Check the log of ${name} for the cause, then start it. If the stop was intended, dismiss the problem on its page.`,
  'instance-not-restarted': (name) =>
    `Start ${name}. If it should start with its member, check its boot.autostart option and its log.`,
  'instance-error': (name) => `Check the log of ${name} for the cause of the error.`,
  'instance-restart-loop': (name) => `Check the console log of ${name} to see why it keeps restarting.`,
};

function instanceStep(
  { code }: Reason,
  subject: ReasonSubject,
  snapshot: ClusterSnapshot,
  cli: Commands,
): NextStep[] {
  const advice = INSTANCE_ADVICE[code];
  if (advice === undefined) return [];
  const instance = { project: subject.project ?? 'default', name: subject.name };
  const problems = snapshot.instanceProblems ?? [];
  const isOutOfMemory = problems.some(
    ({ project, name, outOfMemory }) => outOfMemory && project === instance.project && name === instance.name,
  );
  const label = instanceLabel(instance, problems);
  const log =
    code === 'instance-restart-loop'
      ? { description: 'Show the console log', command: cli.consoleLog(instance) }
      : { description: 'Show the log', command: cli.instanceLog(instance) };
  const isStopped = code === 'instance-stopped' || code === 'instance-not-restarted';
  return [
    {
      key: `instance/${instance.project}/${instance.name}`,
      text: isOutOfMemory
        ? `Raise the memory limit of ${label} or reduce its memory use${isStopped ? ', then start it' : ''}.`
        : advice(label),
      members: [],
      subjects: [subject],
      commands: [log, ...(isStopped ? [{ description: 'Start it', command: cli.start(instance) }] : [])],
    },
  ];
}

function resourceSteps(
  { members }: Reason,
  subject: ReasonSubject,
  snapshot: ClusterSnapshot,
  cli: Commands,
): NextStep[] {
  const { kind, name, project } = subject;
  return (subject.member === null ? members : [subject.member]).map((member) => {
    const dependents = snapshot.members
      .find(({ server_name }) => server_name === member)
      ?.unavailable?.find(
        (each) => each.kind === kind && each.name === name && each.project === project,
      )?.instances;
    return {
      key: JSON.stringify([kind, project, name, member]),
      text:
        kind === 'pool'
          ? `On ${member}, check that the disk, mount or storage service behind pool ${name} is available.`
          : `On ${member}, check that the parent interface or uplink of network ${name} exists and that its ports are free.`,
      members: [member],
      subjects: [],
      ...(dependents && dependents.count > 0 && { dependents }),
      commands: [
        {
          description: `Show the ${kind}’s configuration`,
          command: kind === 'pool' ? cli.poolConfig(name, member) : cli.networkConfig(name, member, project),
        },
        { description: 'List the server’s warnings', command: cli.warnings() },
      ],
    };
  });
}

const restoreStep = (member: string, cli: Commands): NextStep => ({
  key: `restore/${member}`,
  text: `Restore ${member} when it is ready to run instances. It stays evacuated until then.`,
  members: [member],
  subjects: [],
  commands: [{ description: 'Restore the member', command: cli.restore(member) }],
});

/** Returns one step for all instance problems that are only notices, or none if there are no such problems. */
export function instanceNoticeSteps(
  reasons: readonly Reason[],
  snapshot: ClusterSnapshot,
  limit: number,
): NextStep[] {
  const cli = commandsOf(snapshot.cluster.product, snapshot.cluster.serverVersion, isStandalone(snapshot));
  const subjects = reasons
    .filter(({ level, code }) => level === 'notice' && code in INSTANCE_ADVICE)
    .flatMap((reason) => reason.subjects ?? []);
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

/** Returns the steps in the order of `reasons`, at most `limit` of them. Notices get no step. */
export function nextSteps(
  reasons: readonly Reason[],
  snapshot: ClusterSnapshot,
  limit: number,
): { steps: NextStep[]; more: number } {
  const cli = commandsOf(snapshot.cluster.product, snapshot.cluster.serverVersion, isStandalone(snapshot));
  const steps = new Map<string, NextStep>();
  let more = 0;
  const add = (create: () => NextStep[]): void => {
    if (steps.size >= limit) more += 1;
    else for (const step of create()) steps.set(step.key, step);
  };
  for (const reason of reasons) {
    const { code, level, members, subjects = [] } = reason;
    if (level === 'notice') continue;
    if (code === 'evacuated-too-long' || code === 'evacuated-at-shutdown')
      for (const member of members) add(() => [restoreStep(member, cli)]);
    else if (code in INSTANCE_ADVICE)
      for (const subject of subjects) add(() => instanceStep(reason, subject, snapshot, cli));
    else if (code === 'pool-unavailable' || code === 'network-unavailable')
      for (const subject of subjects.filter(({ kind }) => kind !== 'instance'))
        add(() => resourceSteps(reason, subject, snapshot, cli));
  }
  return { steps: [...steps.values()], more };
}
