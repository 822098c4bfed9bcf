/** Adds the first error of a container's log to the error of a start, which is often only "exit status 1". */

import { boundedMap } from '#core/domain/bounded-map.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';

const MAX_ATTEMPTS = 1000;
const LABEL = '. lxc.log: ';

/**
 * After any other error, LXC has not run, or has succeeded. Incus 7 calls the helper `forklxc`. See `Start` in
 * lxd/instance/drivers/driver_lxc.go.
 */
const isOfLxc = (error: string): boolean => / fork(start|lxc) /.test(error);

export type ReadStartError = (instance: InstanceRef) => Promise<string | null>;

/** Returns undefined while the log is being read. That happens once for each value of `attempt`. */
export type ExplainStart = (
  instance: InstanceRef,
  attempt: string | number,
  error: string,
) => string | undefined;

export function createStartLogs(read: ReadStartError): ExplainStart {
  const reads = boundedMap<'pending' | { line: string | null }>(MAX_ATTEMPTS);
  return (instance, attempt, error) => {
    if (!isOfLxc(error) || error.includes(LABEL)) return error;
    const key = `${instanceId(instance)} ${attempt}`;
    const known = reads.get(key);
    if (known === undefined) {
      reads.set(key, 'pending');
      void read(instance).then((line) => reads.set(key, { line }));
    }
    if (known === undefined || known === 'pending') return undefined;
    return known.line === null ? error : error + LABEL + known.line;
  };
}

/** A restart or a snapshot restore ends with a start. The record keeps the result across a restart of Rollcall. */
export function withStartLog(record: InstanceRecord, explain: ExplainStart): InstanceRecord {
  const { operation } = record.evidence;
  const error = operation?.error && explain(record, operation.id, operation.error);
  return error ? { ...record, evidence: { ...record.evidence, operation: { ...operation, error } } } : record;
}
