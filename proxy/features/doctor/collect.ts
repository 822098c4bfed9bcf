/** Helpers that put a time limit on checks. */

import type { Finding, FindingReporter } from './finding.ts';

export type ReportFinding = (finding: Finding) => void;

/**
 * Collects the findings that `work` reports. If `signal` aborts first, returns those so far plus a timeout
 * finding.
 */
export async function collect(
  reporter: FindingReporter,
  signal: AbortSignal,
  work: (report: ReportFinding) => Promise<void>,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  const cut = Promise.withResolvers<'cut'>();
  const onAbort = (): void => cut.resolve('cut');
  signal.addEventListener('abort', onAbort, { once: true });
  if (signal.aborted) onAbort();
  const done = work((finding) => void findings.push(finding)).then(() => 'done' as const);
  const outcome = await Promise.race([done, cut.promise]);
  signal.removeEventListener('abort', onAbort);
  // Copy the array, so that findings reported after the timeout are ignored.
  const found = [...findings];
  if (outcome === 'done') return found;
  const remedy = 'retry with a configuration that contains only this item, or check the load on this machine';
  return [...found, reporter.problem('time', 'the remaining checks timed out', remedy)];
}

/**
 * Resolves to null if `promise` takes longer than `ms`. The underlying work is not canceled, so it must not
 * keep the process alive.
 */
export async function within<T>(ms: number, promise: Promise<T>): Promise<T | null> {
  const late = Promise.withResolvers<null>();
  using _timer = setTimeout(() => late.resolve(null), ms);
  return await Promise.race([promise, late.promise]);
}
