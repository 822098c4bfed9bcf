/** Formats plans and runs for a terminal. Each line is escaped, so that cluster text cannot add lines. */

import { toColumns } from '#core/cli/history/columns.ts';
import { HOST_LABELS, holdReason } from '#core/domain/maintenance/maintenance-run.ts';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import { escapeControlCharacters, formatLines } from '#core/util/escape-control-characters.ts';
import type {
  Gate,
  InstanceDowntime,
  MaintenancePlan,
  MaintenanceRun,
  RunMember,
} from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import { plannedInterruptions } from '../rules/interruptions.ts';
import { describeStoppedMember } from '../rules/stopped-member.ts';

const STEPS: Record<MaintenanceStep, string> = {
  waiting: 'waiting',
  gates: 'checking gates',
  evacuating: 'evacuating',
  ready: 'ready for maintenance',
  returning: 'waiting for it to return',
  restoring: 'restoring',
  verifying: 'verifying',
  done: 'done',
  skipped: 'skipped',
};

/** Writes unsafe characters as JSON escapes, so that the output is safe and still parses to the same value. */
export const formatJson = (value: unknown): string =>
  `${JSON.stringify(value).replaceAll(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;

const table = (rows: readonly (readonly string[])[]): string[] =>
  toColumns(
    rows.map((row) => row.map(escapeControlCharacters)),
    'words',
  );

const indent = (line: string): string => `  ${line}`;

const gateProblems = (gates: readonly Gate[]): string[] =>
  table(
    gates.filter(({ state }) => state !== 'passed').map(({ id, state, message }) => [id, state, message]),
  );

/** One line, such as `node-3 (2 of 5): evacuating`. */
function describeProgress(run: MaintenanceRun): string {
  const { members, current } = run;
  const index = members.findIndex(({ name }) => name === current);
  const member = members[index];
  if (member === undefined)
    return `${members.filter(({ step }) => step === 'done').length} of ${members.length} members done`;
  return `${member.name} (${index + 1} of ${members.length}): ${describeStep(run, member)}`;
}

function describeStep(run: MaintenanceRun, member: RunMember): string {
  const { name, step } = member;
  if (name === run.current && holdReason(run) !== null) return 'do not reboot';
  if (name === run.current && run.host !== undefined) return HOST_LABELS[run.host];
  return step === 'ready' && run.state !== 'running' ? describeStoppedMember(member) : STEPS[step];
}

/** The progress, followed by the gates that the run waits for. */
export function describeWait(run: MaintenanceRun): string {
  const gates = run.members.find(({ name }) => name === run.current)?.gates ?? [];
  const reasons = gates.flatMap(({ state, message }) =>
    state === 'failed' || state === 'unknown' ? message : [],
  );
  return describeProgress(run) + (reasons.length === 0 ? '' : `. ${reasons.join(' ')}`);
}

export function formatRun(run: MaintenanceRun & { downtime?: InstanceDowntime[] }): string {
  const { id, state, pause, members, current, log, downtime = [] } = run;
  const gates = members.find(({ name }) => name === current)?.gates ?? [];
  // The last entry of an aborted run names the member that is still evacuated.
  const reason = pause?.message ?? (state === 'aborted' ? log.at(-1)?.text : undefined);
  const memberRows = members.map((member) => [
    member.name,
    describeStep(run, member),
    member.step === 'waiting' ? '' : formatUtcTimestamp(member.stepSinceMs),
  ]);
  const downtimeRows = downtime.map((instance) => [
    `${instance.project}/${instance.name}`,
    formatDowntime(instance),
    instance.status,
    instance.location,
  ]);
  return formatLines([
    `Run ${id} is ${state}. ${describeProgress(run)}.`,
    ...(reason === undefined ? [] : [reason]),
    ...(run.warnings ?? []),
    ...(run.storeWarning === undefined ? [] : [run.storeWarning]),
    ...gateProblems(gates).map(indent),
    '',
    ...table([['MEMBER', 'STEP', 'SINCE'], ...memberRows]),
    ...(run.endedAtMs === null || downtime.length === 0
      ? []
      : ['', ...table([['INSTANCE', 'DOWNTIME', 'STATUS', 'MEMBER'], ...downtimeRows])]),
  ]);
}

function formatDowntime({ downtimeMs, isExact }: InstanceDowntime): string {
  if (downtimeMs === null) return 'unknown';
  // Round an upper bound up, because the formatter rounds down.
  return isExact
    ? formatPreciseDuration(downtimeMs)
    : `at most ${formatPreciseDuration(Math.ceil(downtimeMs / 1000) * 1000)}`;
}

export function formatPlan({ members, refusal, warnings }: MaintenancePlan): string {
  return formatLines([
    ...members.flatMap(({ name, isLeader, gates, evacuation }, index) => {
      const outcomes = Map.groupBy(evacuation.instances, ({ outcome }) => outcome);
      const counts = Array.from(outcomes, ([outcome, { length }]) => `${outcome}: ${length}`).join(', ');
      const problems = gateProblems(gates);
      return [
        `${index + 1}. ${name}${isLeader ? ' (leader)' : ''}`,
        ...[
          counts === '' ? 'No instances are affected.' : `Instances by outcome: ${counts}`,
          ...(evacuation.refusal === null ? [] : [evacuation.refusal]),
          ...(problems.length === 0 ? ['All gates pass.'] : problems),
        ].map(indent),
      ];
    }),
    ...plannedInterruptions(members, warnings).map(({ label, text }) => `${label}: ${text}`),
    ...(refusal === null ? [] : ['', `The run cannot start: ${refusal}`]),
  ]);
}
