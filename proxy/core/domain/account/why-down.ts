/** Explanations that the chat and the pages share. */
import type { AccountProblem } from '../../wire/account.ts';
import { textParam } from '../problems/kind.ts';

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
