/**
 * Reports damaged rows that the store skips or replaces by itself, such as a chunk of samples during a write.
 * Those calls succeed, so their result cannot carry the report.
 */

import { INVOCATION } from '#core/util/invocation.ts';
import type { UnreadableRow } from '../stored/read.ts';

type Listener = (row: UnreadableRow) => void;

const LISTENERS = new Set<Listener>();

export function reportDamagedRow(row: UnreadableRow): void {
  for (const listener of LISTENERS) listener(row);
}

/** Listens to all stores of this thread. Returns a function that removes the listener. */
export function onDamagedRow(listener: Listener): () => void {
  LISTENERS.add(listener);
  return () => void LISTENERS.delete(listener);
}

/** Logs each damaged row once, with a running count. Returns a function that stops logging. */
export function logDamagedRows(log: { error(details: object, message: string): void }): () => void {
  const logged = new Set<string>();
  return onDamagedRow(({ kind, name: id, problem }) => {
    if (logged.has(`${kind} ${id}`)) return;
    logged.add(`${kind} ${id}`);
    log.error(
      { kind, id, problem, count: logged.size },
      `a stored row is damaged and is ignored (run ${INVOCATION.command} history check for details)`,
    );
  });
}
