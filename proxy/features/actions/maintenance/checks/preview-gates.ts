/** The gates that follow from the evacuation preview: quorum, capacity, operations and Rollcall's own host. */
import { instanceLabel } from '../../../../domain/instances/instance.ts';
import { isFinal } from '../../../../domain/activity/operation.ts';
import { isRunning } from '../../../../domain/placement/instance.ts';
import type { Plan } from '../../../../domain/placement/types.ts';
import { namesWithBe } from '../../../../domain/problems/phrases.ts';
import { isVoter, mayVote } from '../../../../domain/database/roles.ts';
import type { InstanceOutcome } from '../../../../wire/instance-plan.ts';
import type { Member } from '../../../../wire/snapshot.ts';
import type { Assessment } from '../../preview/assess.ts';
import { SESSIONS } from '../../preview/conflicts.ts';
import { type Context, findMember, listNames, visibilityEffects } from '../../preview/findings.ts';
import { memoryEffect } from '../../preview/plan-effects.ts';
import { evacuationQuorum } from '../../preview/quorum.ts';
import { roundTripEffects } from '../../preview/round-trip.ts';
import type { GateResult } from './types.ts';

type Finding = Omit<GateResult, 'id' | 'label'>;

const QUORUM = { id: 'quorum', label: 'Quorum survives' };
const CAPACITY = { id: 'capacity', label: 'Instances fit' };
const OPERATIONS = { id: 'operations', label: 'No other operation' };
const OWN_HOST = { id: 'rollcall', label: 'Rollcall survives' };

const passed = (message: string): Finding => ({ state: 'passed', message });
const failed = (message: string): Finding => ({ state: 'failed', message });
const unknown = (message: string): Finding => ({ state: 'unknown', message });
const transient = (finding: Finding): Finding => ({ ...finding, isTransient: true });

export const previewGates = (member: string, assessment: Assessment, context: Context): GateResult[] => [
  { ...QUORUM, ...checkQuorum(member, context) },
  { ...CAPACITY, ...checkCapacity(member, assessment, context) },
  { ...OPERATIONS, ...checkOperations(context) },
  ...(assessment.ownHost?.weight === 'loss' ? [{ ...OWN_HOST, ...failed(assessment.ownHost.text) }] : []),
];

export const unknownPreviewGates = (reason: string): GateResult[] =>
  [QUORUM, CAPACITY, OPERATIONS].map((gate) => ({ ...gate, ...transient(unknown(reason)) }));

function checkQuorum(name: string, context: Context): Finding {
  const member = findMember(context, name);
  if (member === undefined) return unknown(`${name} is no longer a member. Skip it.`);
  const waiting = awaitingVote(context.snapshot.members);
  if (waiting.length > 0)
    return transient(
      failed(
        `${namesWithBe(waiting)} online but not voting yet. Wait for the vote, which usually returns within 10 s of a restore.`,
      ),
    );
  const [effect] = evacuationQuorum(member, context);
  if (effect === undefined) return passed(`${name} is not a voter, so quorum is not affected.`);
  if (effect.weight !== 'loss') return passed(effect.text);
  const remedy =
    context.snapshot.members.length < 3
      ? 'A cluster needs three members to tolerate the loss of a voter.'
      : 'Bring the other voters back into service first.';
  return failed(`${effect.text} ${remedy}`);
}

/**
 * Returns the members that can fill a vacant vote. Unlike the health rule, this does not depend on having
 * observed their return, which a restarted proxy has not.
 */
function awaitingVote(members: readonly Member[]): Member[] {
  const voters = members.filter(({ roles }) => isVoter(roles)).length;
  if (members.length < 3 || (voters >= 3 && voters % 2 === 1)) return [];
  return mayVote(members).filter(
    ({ roles, status, probe }) => !isVoter(roles) && status === 'Online' && probe.state === 'answering',
  );
}

function checkCapacity(member: string, { preview, plan, blocker }: Assessment, context: Context): Finding {
  if (preview.refusal !== null)
    return blocker === 'busy' ? transient(unknown(preview.refusal)) : failed(preview.refusal);
  const [invisible] = visibilityEffects(context);
  if (plan === undefined) return unknown(`The evacuation of ${member} could not be predicted.`);
  const describe = (outcome: InstanceOutcome, predicate: string): string[] =>
    [
      ...Map.groupBy(
        plan.instances.filter((each) => each.outcome === outcome),
        ({ reason }) => reason,
      ),
    ].map(([reason, group]) => `${predicate} ${labelsOf(group, context)}. ${reason}`);
  const shortfalls = (isCertain: boolean): string[] =>
    plan.memoryShortfalls.flatMap((each) => (each.isCertain === isCertain ? memoryEffect(each).text : []));

  const failures = [
    ...describe('deleted', 'The evacuation deletes'),
    ...describe('fails', 'The evacuation fails at'),
  ];
  if (failures.length === 0 && plan.failure !== null) failures.push(`The evacuation of ${member} will fail.`);
  const roundTrip = roundTripEffects(plan, context.state);
  // An override accepts the whole gate, so the message must list every problem.
  const problems = [
    ...withRemedy(failures, 'Stop, move or reconfigure the affected instances first.'),
    ...withRemedy(shortfalls(true), 'Stop or move some instances first.'),
    ...roundTrip.flatMap(({ weight, text }) => (weight === 'loss' ? text : [])),
  ];
  const restoreDoubts = roundTrip.flatMap(({ weight, text }) => (weight === 'loss' ? [] : text));
  if (problems.length > 0) return failed([...problems, ...restoreDoubts].join(' '));
  if (invisible !== undefined)
    return context.visibility === 'unreadable' ? transient(unknown(invisible.text)) : unknown(invisible.text);
  const doubts = [
    ...describe('unknown', 'The outcome is unknown for'),
    ...restoreDoubts,
    ...shortfalls(false),
    ...plan.limits.flatMap(({ kind, major, text }) => (major || kind === 'free-memory' ? text : [])),
  ];
  if (doubts.length > 0) {
    const finding = unknown(
      `${doubts.join(' ')} Review the plan, and override this gate if it is acceptable.`,
    );
    const isFailedRead = doubts.length === 1 && plan.limits.some(({ kind }) => kind === 'backups');
    return isFailedRead ? transient(finding) : finding;
  }

  if (plan.instances.length === 0) return passed(`${member} has no instances.`);
  const staying = plan.instances.filter(
    ({ outcome, instance }) => outcome === 'stops' || (outcome === 'unchanged' && isRunning(instance)),
  );
  const downtime =
    staying.length === 0 ? '' : ` ${labelsOf(staying, context)} will be down during the maintenance.`;
  const unchecked = plan.limits.map(({ text }) => ` ${text}`).join('');
  return passed(`The evacuation is predicted to succeed.${downtime}${unchecked}`);
}

const withRemedy = (problems: readonly string[], remedy: string): string[] =>
  problems.length === 0 ? [] : [...problems, remedy];

const labelsOf = (plans: Plan['instances'], { state }: Context): string =>
  listNames(plans.map(({ instance }) => instanceLabel(instance, state.instances)));

function checkOperations({ operations }: Context): Finding {
  if (operations === null)
    return transient(unknown('The running operations could not be read. Check that every member responds.'));
  const running = operations.filter(
    (operation) => !isFinal(operation) && operation.class !== 'token' && !SESSIONS.has(operation.description),
  );
  if (running.length === 0) return passed('No other operation is running.');
  const names = new Set(
    running.map(({ description, location }) => `"${description}"${location && ` on ${location}`}`),
  );
  const remedy =
    running.length === 1
      ? 'is running. Wait for it to finish, or cancel it.'
      : 'are running. Wait for them to finish, or cancel them.';
  return transient(
    failed(
      `${listNames([...names])} ${names.size === 1 && running.length > 1 ? `(${running.length} operations) ` : ''}${remedy}`,
    ),
  );
}
