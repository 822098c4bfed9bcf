/** The gates that follow from the evacuation preview: quorum, capacity, operations and Rollcall's own host. */

import { isFinal } from '#core/domain/activity/operation.ts';
import { isVoter, mayVote } from '#core/domain/database/roles.ts';
import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import { isInError, isRunning } from '#core/domain/placement/instance.ts';
import type { Plan, PlannedInstance } from '#core/domain/placement/types.ts';
import { namesWithBe } from '#core/domain/problems/phrases.ts';
import type { InstanceOutcome } from '#core/wire/instance-plan.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Assessment } from '#features/actions/preview/assess.ts';
import { SESSIONS } from '#features/actions/preview/conflicts.ts';
import {
  type Context,
  type Effect,
  findMember,
  listNames,
  plain,
  visibilityEffects,
  warning,
} from '#features/actions/preview/findings.ts';
import { inErrorEffects } from '#features/actions/preview/in-error.ts';
import { causeKey, memoryEffect } from '#features/actions/preview/plan-effects.ts';
import { evacuationQuorum } from '#features/actions/preview/quorum.ts';
import { roundTripEffects } from '#features/actions/preview/round-trip.ts';
import { causesOfRisks } from '../overrides.ts';
import { quorumCauses } from './causes.ts';
import type { GateResult } from './types.ts';

type Finding = Omit<GateResult, 'id' | 'label'>;

const QUORUM = { id: 'quorum', label: 'Quorum survives' };
const CAPACITY = { id: 'capacity', label: 'Instances fit' };
const OPERATIONS = { id: 'operations', label: 'No other operation' };
const OWN_HOST = { id: 'rollcall', label: 'Rollcall survives' };

const passed = (message: string): Finding => ({ state: 'passed', message });
const failed = (message: string, causes: string[]): Finding => ({ state: 'failed', message, causes });
const unknown = (message: string, causes: string[]): Finding => ({ state: 'unknown', message, causes });
const transient = (finding: Finding): Finding => ({ ...finding, isTransient: true });

export const previewGates = (member: string, assessment: Assessment, context: Context): GateResult[] => [
  { ...QUORUM, ...checkQuorum(member, context) },
  { ...CAPACITY, ...checkCapacity(member, assessment, context) },
  { ...OPERATIONS, ...checkOperations(context) },
  ...(assessment.ownHost?.weight === 'loss'
    ? [{ ...OWN_HOST, ...checkOwnHost(assessment.ownHost, assessment, context) }]
    : []),
];

export const unknownPreviewGates = (reason: string): GateResult[] =>
  [QUORUM, CAPACITY, OPERATIONS].map((gate) => ({
    ...gate,
    ...transient(unknown(reason, ['cluster-unreadable'])),
  }));

function checkQuorum(name: string, context: Context): Finding {
  const member = findMember(context, name);
  if (member === undefined) return unknown(`${name} is no longer a member. Skip it.`, ['not-a-member']);
  const waiting = awaitingVote(context.snapshot.members);
  if (waiting.length > 0)
    return transient(
      failed(
        `${namesWithBe(waiting)} online but not voting yet. Wait for the vote, which usually returns within 10 s of a restore.`,
        waiting.map(({ server_name }) => `not-voting ${server_name}`),
      ),
    );
  const [effect] = evacuationQuorum(member, context);
  if (effect === undefined) return passed(`${name} is not a voter, so quorum is not affected.`);
  if (effect.weight !== 'loss') return passed(effect.text);
  const remedy =
    context.snapshot.members.length < 3
      ? 'A cluster needs three members to tolerate the loss of a voter.'
      : 'Bring the other voters back into service first.';
  return failed(`${effect.text} ${remedy}`, quorumCauses([]));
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
  // The action is rejected as long as there is a refusal, so an override need not tell them apart.
  if (preview.refusal !== null)
    return blocker === 'busy'
      ? transient(unknown(preview.refusal, ['busy']))
      : failed(preview.refusal, ['refused']);
  if (plan === undefined) return unknown(`The evacuation of ${member} could not be predicted.`, ['no-plan']);
  const describe = (plans: readonly PlannedInstance[], predicate: string): Effect[] =>
    [...Map.groupBy(plans, ({ reason }) => reason)].map(([reason, group]) =>
      warning(group.map(causeKey), `${predicate} ${labelsOf(group, context)}. ${reason}`),
    );
  const inError = plan.instances.filter(({ instance }) => isInError(instance));
  const having = (outcome: InstanceOutcome): PlannedInstance[] =>
    plan.instances.filter((each) => each.outcome === outcome && !isInError(each.instance));
  const shortfalls = (isCertain: boolean): Effect[] =>
    plan.memoryShortfalls.filter((each) => each.isCertain === isCertain).map(memoryEffect);

  const failures = [
    ...describe(having('deleted'), 'The evacuation deletes'),
    ...describe(having('fails'), 'The evacuation fails at'),
  ];
  if (failures.length === 0 && plan.failure !== null)
    failures.push(
      warning(
        plan.failure.at.map((each) => `failure ${instanceId(each)}`),
        `The evacuation of ${member} will fail.`,
      ),
    );
  const roundTrip = roundTripEffects(plan, context.state);
  const problems = [
    ...inErrorEffects(plan, context.state),
    ...describe(inError, 'The evacuation is unsafe for'),
    ...withRemedy(failures, 'Stop, move or reconfigure the affected instances first.'),
    ...withRemedy(shortfalls(true), 'Stop or move some instances first.'),
    ...roundTrip.filter(({ weight }) => weight === 'loss'),
  ];
  const invisible = visibilityEffects(context);
  const doubts = [
    ...invisible,
    ...describe(having('unknown'), 'The outcome is unknown for'),
    ...roundTrip.filter(({ weight }) => weight !== 'loss'),
    ...shortfalls(false),
    ...plan.limits.flatMap(({ kind, major, text }) =>
      major || kind === 'free-memory' ? warning(`limit ${kind}`, text) : [],
    ),
  ];
  // An override accepts the whole gate, so the message must list everything that its causes stand for.
  const all = [...problems, ...doubts];
  const message = all.map(({ text }) => text).join(' ');
  const causes = all.flatMap(({ risks = {} }) => causesOfRisks(risks));
  if (problems.length > 0) return failed(message, causes);
  if (invisible.length > 0)
    return context.visibility === 'unreadable'
      ? transient(unknown(message, causes))
      : unknown(message, causes);
  if (doubts.length > 0) {
    const finding = unknown(
      `${message} Review the plan, and override this gate if it is acceptable.`,
      causes,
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

const withRemedy = (problems: readonly Effect[], remedy: string): Effect[] =>
  problems.length === 0 ? [] : [...problems, plain(remedy)];

const labelsOf = (plans: Plan['instances'], { state }: Context): string =>
  listNames(plans.map(({ instance }) => instanceLabel(instance, state.instances)));

function checkOwnHost({ text }: Effect, { plan }: Assessment, { snapshot }: Context): Finding {
  const own = snapshot.cluster.ownHost?.instance;
  const planned = own && plan?.instances.find(({ instance }) => instanceId(instance) === instanceId(own));
  return failed(text, [planned ? causeKey(planned) : 'unreadable']);
}

function checkOperations({ operations }: Context): Finding {
  if (operations === null)
    return transient(
      unknown('The running operations could not be read. Check that every member responds.', [
        'operations-unreadable',
      ]),
    );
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
      running.map(({ id }) => `operation ${id}`),
    ),
  );
}
