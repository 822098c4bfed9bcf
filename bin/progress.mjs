/** An error that the user can fix. It is printed as one line, without a stack trace. */
export class LaunchError extends Error {
  /**
   * @param {string} problem the failed task and its cause
   * @param {string} remedy the suggested fix
   * @param {string} [details] the failed program's output, if the cause is not recognized
   */
  constructor(problem, remedy, details = '') {
    super(`${problem}; ${remedy}`);
    this.details = details;
  }
}

/**
 * Runs a step and prints its title and duration to stderr, leaving stdout to the program.
 *
 * @template T
 * @param {string} title
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function step(title, work) {
  const startedMs = performance.now();
  process.stderr.write(`rollcall: ${title} ...`);
  try {
    const result = await work();
    process.stderr.write(` ${((performance.now() - startedMs) / 1000).toFixed(1)} s\n`);
    return result;
  } catch (error) {
    process.stderr.write(' failed\n');
    throw error;
  }
}

/**
 * Reports a failure on stderr.
 *
 * @param {unknown} error
 * @returns {number} the exit code
 */
export function report(error) {
  if (!(error instanceof LaunchError)) throw error;
  if (error.details !== '') process.stderr.write(`${error.details.trimEnd()}\n`);
  process.stderr.write(`rollcall: ${error.message}\n`);
  return 1;
}
