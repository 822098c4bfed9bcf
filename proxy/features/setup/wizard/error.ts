import { EXIT } from '#core/cli/output.ts';
import type { Result } from '#core/util/result.ts';
import type { EnrollFailure } from '../enroll/failure.ts';

/** The code that shells report after SIGINT. */
export const EXIT_INTERRUPTED = 130;

/** An expected failure of a question or a change. The message includes the fix. */
export class SetupError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode: number = EXIT.failed) {
    super(message);
    this.exitCode = exitCode;
  }
}

export const usageError = (what: string, remedy: string): SetupError =>
  new SetupError(`${what}; ${remedy}`, EXIT.wrongSettings);

export function orThrow<T>(result: Result<T, EnrollFailure>): T {
  if (result.ok) return result.value;
  const { kind, what, remedy } = result.error;
  throw kind === 'settings' ? usageError(what, remedy) : new SetupError(`${what}; ${remedy}`);
}
