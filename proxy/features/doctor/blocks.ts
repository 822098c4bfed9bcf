/** Looks for damaged blocks in the history file, for as long as doctor can wait. */

import { fork } from 'node:child_process';
import { RESTORE_ADVICE } from '#core/history/remedy.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Finding, reporterFor } from './finding.ts';

export type BlockCheck =
  | { state: 'not-started' }
  | { state: 'partial'; unchecked: string[] }
  | { state: 'intact' }
  | { state: 'failed'; failure: StoreFailure };

export const FULL_CHECK = `run ${INVOCATION.command} history check`;

/**
 * Returns what is known when the check ends or `signal` aborts. It runs in a process, because a thread cannot be
 * stopped inside an SQLite statement, and would keep doctor from exiting.
 */
export function checkBlocks(file: string, signal: AbortSignal): Promise<BlockCheck> {
  const { promise, resolve } = Promise.withResolvers<BlockCheck>();
  let latest: BlockCheck = { state: 'not-started' };
  const child = fork(new URL('./blocks-process.ts', import.meta.url), [file], {
    execArgv: [],
    stdio: 'ignore',
    signal,
    killSignal: 'SIGKILL',
  });
  child.on('message', (check: BlockCheck) => {
    latest = check;
  });
  child.on('error', () => resolve(latest));
  child.once('close', () => resolve(latest));
  return promise;
}

export function describeBlocks(file: string, check: BlockCheck): Finding {
  const reporter = reporterFor(file);
  switch (check.state) {
    case 'intact':
      return reporter.ok('history', `no damaged blocks found, contents not checked (${FULL_CHECK})`);
    case 'not-started':
      return reporter.note('history', 'not checked for damage', FULL_CHECK);
    case 'partial':
      return reporter.note(
        'history',
        `the quick check for damage ended before it had read these tables: ${check.unchecked.join(', ')}`,
        FULL_CHECK,
      );
    case 'failed':
      return check.failure.kind === 'corrupt'
        ? reporter.problem('history', check.failure.message, RESTORE_ADVICE)
        : reporter.warning('history', `the check for damage failed: ${check.failure.message}`, FULL_CHECK);
  }
}
