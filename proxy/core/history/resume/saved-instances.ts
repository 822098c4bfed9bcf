import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { Instance } from '#core/wire/instance.ts';
import { memberOfInstanceKind } from '../facts.ts';
import { decodeFacts } from '../read/decode.ts';
import type { AddressesFact } from '../stored/instance.ts';
import type { ResumeState } from './resume-state.ts';

/** The instances as they were last recorded. They were in this state at `readAtMs`. */
export type SavedInstances = {
  list: readonly Instance[];
  readAtMs: number;
  records: readonly InstanceRecord[];
  addresses?: readonly AddressesFact[];
};

/** Returns null if history has no instances. */
export function savedInstances(resumeState: ResumeState): SavedInstances | null {
  if (resumeState === null) return null;
  const { facts, last } = resumeState;
  const { instances: list, records, addresses, slowPolls } = decodeFacts(facts);
  if (list.length === 0) return null;
  const writtenAtMs = facts
    .filter(({ kind }) => memberOfInstanceKind(kind) !== null)
    .reduce((latestMs, { fromMs }) => Math.max(latestMs, fromMs), 0);
  const { observed = null, everyMs = 0 } = slowPolls?.instances ?? {};
  // Without events, a fresh list can be one poll interval old.
  const freshAtMs =
    last.atMs - (slowPolls?.events.status === 'ok' && slowPolls.events.failure === null ? 0 : everyMs);
  return {
    list,
    readAtMs: observed === 'fresh' ? freshAtMs : (observed ?? writtenAtMs),
    records,
    addresses,
  };
}
