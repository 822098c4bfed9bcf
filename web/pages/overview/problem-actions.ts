/** Chooses the action for a problem: the next step of its kind, with the commands for its subject. */
import { runWarning } from '~domain/maintenance/maintenance-run.ts';
import { isEvacuationIncomplete } from '~domain/maintenance/maintenance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { Detected } from '~domain/problems/kind.ts';
import { KINDS } from '~domain/problems/registry.ts';
import { isSensed } from '~domain/problems/sensed.ts';
import type { Situation } from '~domain/problems/situation.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { commandsOf } from '../../lib/cli.ts';

export type ProblemAction = {
  text: string;
  serverError?: string | null;
  /** A command is null if a name cannot be entered in a terminal. */
  commands?: { description: string; command: string | null }[];
  /** Set if the commands need a shell on this member's host. */
  host?: string | undefined;
};

function instanceCommands(
  { code, params }: Detected,
  instance: InstanceRef,
  cli: ReturnType<typeof commandsOf>,
): NonNullable<ProblemAction['commands']> {
  const isVm = params['isVm'] === true;
  const log = { description: 'Show the log', command: cli.instanceLog(instance) };
  // Attaching to the console is no substitute for its log: a client that is terminated can crash LXD 5.0.2.
  if (code === 'instance-restart-loop')
    return isVm && !cli.hasVmConsoleLog
      ? [log]
      : [{ description: 'Show the console log', command: cli.consoleLog(instance) }];
  if (code !== 'instance-error') return [log, { description: 'Start it', command: cli.start(instance) }];
  if (!isVm) return [log];
  return [
    // The log of a VM that a full pool has paused is empty.
    ...('fullPool' in params ? [] : [log]),
    { description: 'Force a stop (loses unsaved data)', command: cli.forceStop(instance) },
    { description: 'Then start it', command: cli.start(instance) },
  ];
}

function detailsOf(problem: Detected, { snapshot, memberNamed }: Situation): Partial<ProblemAction> {
  const { cluster, maintenanceRun } = snapshot;
  const cli = commandsOf(cluster.product, cluster.serverVersion, isStandalone(snapshot));
  const { kind, name, project } = problem.subject;
  const member = memberNamed(problem.subject.member);
  if (name === null || member === undefined || isSensed(problem)) return {};
  const host = member.server_name;
  if (kind === 'instance') {
    const instance = { project: project ?? 'default', name };
    return { commands: instanceCommands(problem, instance, cli) };
  }
  if (kind === 'member') {
    if (member.status !== 'Evacuated' || problem.planned || problem.level === 'notice') return {};
    // A maintenance run restores its member itself.
    const isInRun = maintenanceRun?.member === host;
    return {
      serverError: isEvacuationIncomplete(member) ? (member.maintenance?.error ?? null) : null,
      commands: isInRun
        ? []
        : [
            {
              description: 'Restore the member (can restart the instances that move back)',
              command: cli.restore(host),
            },
          ],
    };
  }
  const command = kind === 'pool' ? cli.poolConfig(name, host) : cli.networkConfig(name, host, project);
  return {
    commands: [
      { description: `Show the ${kind}’s configuration`, command },
      { description: 'List the server’s warnings', command: cli.warnings() },
    ],
  };
}

/** Returns null if there is nothing to do but wait. */
export function actionOf(problem: Detected, situation: Situation): ProblemAction | null {
  const { code, state, awaitsEvidence, subject } = problem;
  if (state === 'recovering' || awaitsEvidence) return null;
  const run = situation.snapshot.maintenanceRun;
  if (code === 'evacuated' && run?.member === subject.member && run.step === 'ready')
    return runWarning(run) === null && run.pause === null && run.host === undefined
      ? { text: `Do the maintenance on ${run.member} now.` }
      : null;
  const text = KINDS[code].nextStep?.(problem);
  return text === undefined ? null : { text, ...detailsOf(problem, situation) };
}
