/** Explanations that the chat and the pages share. */

import type { AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { clauseOf } from '../problems/describe.ts';
import { type Predicate, did, has, instanceNameOf, textParam } from '../problems/kind.ts';
import { afterCause, nameList } from '../problems/phrases.ts';

export const NO_AUTOSTART = 'because boot.autostart is false';

export const isUnexpectedStop = ({ code, params, witnessed }: AccountProblem): boolean =>
  code === 'instance-stopped' && witnessed && params.cause === undefined && params.operation === undefined;

/** Returns a sentence without its period, or null if no operation stopped the instance. */
export function describeFailedOperation(problem: AccountProblem): string | null {
  if (problem.params.operation === undefined) return null;
  const [requestor, error] = [textParam(problem, 'requestor'), textParam(problem, 'error')];
  const operation = `The ${textParam(problem, 'operation')}${requestor === '' ? '' : ` by ${requestor}`}`;
  return error === '' ? `${operation} did not finish` : `${operation} failed: "${error}"`;
}

export const describeQueues = (groups: readonly InstanceGroup[]): string[] =>
  groups.flatMap(({ member, queuedBehind, endedAtMs }) =>
    queuedBehind === undefined || endedAtMs !== null
      ? []
      : `${member} starts its next instance after the boot.autostart.delay of ${queuedBehind}.`,
  );

/** Names the instances that lack autostart in one sentence, if there are any. */
export function describeNoAutostart(problems: readonly AccountProblem[]): string[] {
  const names = problems.filter(({ params }) => params.noAutostart !== undefined).map(instanceNameOf);
  return names.length === 0 ? [] : [`${nameList([...new Set(names)])} did not start, ${NO_AUTOSTART}.`];
}

const MAX_START_ERRORS = 3;

function describeResourceErrors(problems: readonly AccountProblem[]): string[] {
  const byError = Map.groupBy(
    problems.filter(
      ({ code, params }) => (code === 'pool-unavailable' || code === 'network-unavailable') && params.error,
    ),
    ({ code, params }) => `${code} ${params.error}`,
  );
  return [...byError.values()]
    .slice(0, MAX_START_ERRORS)
    .map((same) => `${clauseOf(same, did('failed to start'))}: "${same[0]?.params.error}".`);
}

/** Quotes the errors of failed starts, evacuations and restores, once for all of the problems that share them. */
export function describeErrors(problems: readonly AccountProblem[]): string[] {
  const byStartError = Map.groupBy(
    problems.filter(({ params }) => params.startError),
    ({ params }) => params.startError,
  );
  const startErrors = [...byStartError].slice(0, MAX_START_ERRORS).map(([error, own]) => {
    const names = own.map(instanceNameOf);
    return `The start of ${nameList(names)} failed: "${error}".`;
  });
  const workErrors = new Set(problems.flatMap(({ params }) => params.workError ?? []));
  return [
    ...describeResourceErrors(problems),
    ...startErrors,
    ...[...workErrors].map((error) => `The error was "${error}".`),
  ];
}

/**
 * Says where and since when an instance is down, and why. `problem` is its own, or that of its member's workload.
 * The predicate can end with a second sentence.
 */
export function downPredicate(problem: AccountProblem | undefined, hosts: string, start: string): Predicate {
  if (problem?.subject.kind !== 'instance') return has(`been down since ${start}`);
  const { code, params } = problem;
  const error = params.unresponsive === undefined ? 'in Error' : 'unresponsive';
  const state = code === 'instance-error' ? error : 'down';
  const [cause, operation] = [textParam(problem, 'cause'), describeFailedOperation(problem)];
  const because = (reason: string): Predicate => has(`been ${state} on ${hosts} since ${start}. ${reason}`);
  if (operation !== null) return because(operation);
  if (params.needs !== undefined)
    return because(
      `${params.needsKind === 'pool' ? 'Storage pool' : 'Network'} ${params.needs} is unavailable`,
    );
  if (params.fullPool !== undefined)
    return because(`Storage pool ${params.fullPool} probably ran out of space`);
  if (params.noAutostart !== undefined) return has(`been ${state} since ${start}, ${NO_AUTOSTART}`);
  if (state === 'down' && (cause === 'outage' || cause === 'healing')) return has(`been down since ${start}`);
  if (cause !== '')
    return has(
      `been ${state} since ${start}, ${afterCause(cause, textParam(problem, 'causeMember'), params.failed === true)}`,
    );
  if (params.outOfMemory !== undefined)
    return isUnexpectedStop(problem)
      ? did(`stopped on ${hosts} at ${start}, and ran out of memory before that`)
      : has(`been ${state} on ${hosts} since ${start}, and ran out of memory before that`);
  if (isUnexpectedStop(problem)) return did(`stopped on ${hosts} at ${start} without a request`);
  return code === 'instance-stopped'
    ? because('Rollcall cannot tell whether that was requested')
    : has(`been ${state} on ${hosts} since ${start}`);
}
