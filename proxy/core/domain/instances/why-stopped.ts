/** Words the open problem of an instance for its page and its row. */

import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { afterCause } from '../problems/phrases.ts';
import { operationNoun } from './instance-requests.ts';

/** Returns a few words that follow a length, as in `Down 20 min, its restart failed`. */
export function briefCause({
  kind,
  member,
  since,
  cause,
  operation,
  outOfMemory,
  needs,
  failedStart,
}: InstanceProblem): string {
  if (needs) return `${needs.kind} ${needs.name} is unavailable`;
  if (failedStart) return 'its start failed';
  if (operation)
    return `its ${operationNoun(operation.description)} ${operation.error === null ? 'did not finish' : 'failed'}`;
  if (cause && cause.kind !== 'outage') return afterCause(cause.kind, cause.member, cause.failed === true);
  if (kind === 'not-restarted') return `after ${cause?.member ?? member} restarted`;
  if (outOfMemory) return 'out of memory';
  return since.witnessed ? 'stopped unexpectedly' : 'no request was seen';
}

function mainCause({
  kind,
  member,
  since,
  cause,
  operation,
  restarts,
  unresponsive,
}: InstanceProblem): string {
  if (kind === 'error')
    return `${unresponsive ? 'It does not respond, although its' : 'Its'} host is healthy.`;
  if (cause && cause.kind !== 'outage')
    return `It was left stopped ${afterCause(cause.kind, cause.member, cause.failed === true)}.`;
  if (kind === 'frozen') return 'No request or running operation explains it.';
  if (kind === 'not-restarted') return `It did not come back after ${cause?.member ?? member} restarted.`;
  if (kind === 'restart-loop')
    return `It has restarted ${restarts === undefined ? 'repeatedly' : `${restarts} times`} without a request.`;
  if (operation === undefined)
    return since.witnessed ? 'It stopped without a request.' : 'No request was seen.';
  const subject = `A ${operationNoun(operation.description)}${operation.by === null ? '' : ` by ${operation.by}`}`;
  return operation.error === null ? `${subject} did not finish.` : `${subject} failed: "${operation.error}".`;
}

/** Returns the sentences that follow the state and its start. `fullPool` is empty unless a pool is suspected. */
export function explainProblem(problem: InstanceProblem, fullPool: string): string {
  const { outOfMemory, needs, failedStart } = problem;
  return [
    mainCause(problem),
    failedStart && `Its start failed: "${failedStart.error}".`,
    outOfMemory && 'It ran out of memory.',
    needs && `It needs the unavailable ${needs.kind} ${needs.name}.`,
    fullPool !== '' && `Storage pool ${fullPool} probably ran out of space.`,
  ]
    .filter(Boolean)
    .join(' ');
}
