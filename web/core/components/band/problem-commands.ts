/** Builds the commands that help with a problem. */

import { isDown } from '~domain/conditions.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { isEvacuationIncomplete } from '~domain/maintenance/maintenance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { type Diagnosis, diagnoseUnreachable } from '~domain/members/unreachable.ts';
import { memberDownKey } from '~domain/problems/record.ts';
import type { NextStep } from '~wire/account.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { commandFor, commandsOf } from '#web/lib/cli.ts';

/** `command` is null if a name cannot be entered in a terminal. */
type Command = { description: string; command: string | null };
type Cli = ReturnType<typeof commandsOf>;

const cliOf = (snapshot: ClusterSnapshot): Cli =>
  commandsOf(snapshot.cluster.product, snapshot.cluster.serverVersion, isStandalone(snapshot));

/** Returns what to type instead of pressing the button. One command starts the instances of a project. */
export function stepCommands(action: NextStep['action'], snapshot: ClusterSnapshot): Command[] {
  const cli = cliOf(snapshot);
  // A maintenance run restores its member itself.
  if (action?.kind === 'restore' && snapshot.maintenanceRun?.member !== action.member)
    return [{ description: 'Restore the member', command: cli.restore(action.member) }];
  if (action?.kind !== 'start') return [];
  return [...Map.groupBy(action.instances, ({ project }) => project)].map(([project, instances]) => {
    const [only, ...others] = instances;
    const start = { kind: 'change-instances', change: 'start', force: false, instances } as const;
    return {
      description: `Start the instances of project ${project}`,
      command:
        only && others.length === 0 ? cli.start(only) : (commandFor(start, snapshot.cluster.product) ?? null),
    };
  });
}

function instanceCommands({ code, params }: ProblemRecord, instance: InstanceRef, cli: Cli): Command[] {
  const isVm = params.isVm === true;
  const name = qualifiedName(instance);
  const log = { description: `Show the log of ${name}`, command: cli.instanceLog(instance) };
  // Attaching to the console is no substitute for its log: a client that is terminated can crash LXD 5.0.2.
  if (code === 'instance-restart-loop')
    return isVm && !cli.hasVmConsoleLog
      ? [log]
      : [{ description: `Show the console log of ${name}`, command: cli.consoleLog(instance) }];
  if (code === 'instance-stopped' || code === 'instance-not-restarted') return [log];
  if (code === 'instance-frozen') return [{ description: `Resume ${name}`, command: cli.start(instance) }];
  if (code !== 'instance-error') return [];
  if (!isVm) return [log];
  return [
    // The log of a VM that a full pool has paused is empty.
    ...(params.fullPool !== undefined ? [] : [log]),
    { description: `Force ${name} to stop (loses unsaved data)`, command: cli.forceStop(instance) },
    { description: 'Then start it', command: cli.start(instance) },
  ];
}

function commandsOfProblem(problem: ProblemRecord, cli: Cli): Command[] {
  const { kind, name, project, member } = problem.subject;
  if (name === null || member === null || kind === 'cluster' || problem.state !== 'present') return [];
  if (kind === 'instance') return instanceCommands(problem, { project: project ?? 'default', name }, cli);
  if (problem.code === 'evacuation-incomplete')
    return [
      {
        description: 'Restore the member (can restart the instances that move back)',
        command: cli.restore(member),
      },
    ];
  if (kind === 'member') return [];
  const command = kind === 'pool' ? cli.poolConfig(name, member) : cli.networkConfig(name, member, project);
  return [{ description: `Show the ${kind}’s configuration on ${member}`, command }];
}

type ItemCommands = {
  commands: Command[];
  /** The members whose hosts need a look. */
  hosts: Diagnosis[];
  serverErrors: string[];
};

export function commandsFor(
  { problems, members }: Pick<BriefingItem, 'problems' | 'members'>,
  snapshot: ClusterSnapshot,
  nowMs: number,
): ItemCommands {
  const open = snapshot.problems?.filter(({ end, planned }) => end === undefined && !planned) ?? [];
  const records = problems.flatMap((key) => open.find((each) => each.key === key) ?? []);
  const cli = cliOf(snapshot);
  const names = new Set(members);
  const involved = snapshot.members.filter(({ server_name }) => names.has(server_name));
  const isOutage = records.some(
    ({ key, subject }) => subject.kind === 'cluster' || key === memberDownKey(subject.member),
  );
  const down = involved.filter((member) => isDown(member, snapshot, nowMs));
  const isResource = records.some(({ subject: { kind } }) => kind === 'pool' || kind === 'network');
  return {
    commands: [
      ...records.flatMap((each) => commandsOfProblem(each, cli)),
      ...(isResource ? [{ description: 'List the server’s warnings', command: cli.warnings() }] : []),
    ],
    hosts: isOutage ? diagnoseUnreachable(down, snapshot, nowMs) : [],
    serverErrors: records.some(({ code }) => code === 'evacuation-incomplete')
      ? involved.filter(isEvacuationIncomplete).flatMap(({ maintenance }) => maintenance?.error ?? [])
      : [],
  };
}
