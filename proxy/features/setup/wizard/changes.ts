/** Setup first plans every change, so that an invalid answer or Ctrl-C at a question changes nothing. */

import type { Dialog } from './dialog.ts';
import { EXIT_INTERRUPTED, SetupError } from './error.ts';

/** Each change leaves a valid configuration, whether it succeeds or fails. */
export type Change = {
  target: 'cluster' | 'host';
  description: string;
  /** Later changes depend on this one, so its failure ends the setup. */
  isRequired?: boolean;
  /** Returns a sentence that states the result, or throws a `SetupError`. */
  apply(): Promise<string>;
};

const TITLES = { cluster: 'Changes to the cluster', host: 'Changes to this host' } as const;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function showChanges(dialog: Dialog, changes: readonly Change[]): void {
  for (const [target, title] of Object.entries(TITLES)) {
    const lines = changes.filter((each) => each.target === target).map((each) => `- ${each.description}`);
    if (lines.length > 0) dialog.section(title, lines);
  }
}

/** Returns the number of changes that failed. A signal takes effect when the current change has ended. */
export async function applyChanges(dialog: Dialog, changes: readonly Change[]): Promise<number> {
  const interruption = new AbortController();
  const interrupt = (): void =>
    interruption.abort(new SetupError('setup was interrupted; run it again to finish', EXIT_INTERRUPTED));
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    let failures = 0;
    for (const change of changes) {
      try {
        dialog.done(await change.apply());
      } catch (error) {
        if (!(error instanceof SetupError) || (change.isRequired && !interruption.signal.aborted))
          throw error;
        dialog.warn(error.message);
        failures += 1;
      }
      interruption.signal.throwIfAborted();
    }
    return failures;
  } finally {
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}
