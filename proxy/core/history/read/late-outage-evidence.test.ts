import { expect, it } from 'vitest';
import type { Attribution, InstanceRecord } from '#core/domain/instances/interruption.ts';
import { withConditions } from './span-conditions.ts';
import type { Interruption } from './transitions.ts';

const seen = (atMs: number) => ({ atMs, witnessed: true });
const outage = { kind: 'outage', member: 'a', outageAtMs: 20_000, since: seen(20_000) } satisfies Attribution;
const stop = { atMs: 10_000, seenAtMs: 10_000, isExit: true };

function interruption(
  fields: Partial<InstanceRecord>,
  result: 'restarted' | 'keptRunning' = 'restarted',
): Interruption {
  const record: InstanceRecord = {
    project: 'default',
    name: 'db',
    member: 'a',
    noticedAtMs: 10_000,
    lastRunningAtMs: 0,
    lastUsedAtMs: 0,
    evidence: { stop, seenDownAtMs: 10_000 },
    state: { is: 'running', atMs: 60_000, since: seen(60_000), afterMs: 60_000, on: 'a', result },
    ...fields,
  };
  return { record, untilMs: 60_000, diagnosis: undefined };
}

const judge = (...interruptions: Interruption[]) =>
  withConditions(
    [{ fromMs: 30_000, toMs: 60_000, state: 'observed', status: 'Stopped', member: 'a' }],
    interruptions,
  )[0];

it('blames the host only for a stop that had not been reported as a crash before', () => {
  const lost = interruption({ by: { ...outage, downSince: seen(10_000) } });
  expect(judge(lost)?.cause?.kind).toBe('host');
  expect(judge({ ...lost, diagnosis: { kind: 'stopped', since: seen(10_000) } })?.cause?.kind).toBe('exit');
});

it('shows an instance as down if its restart failed just after an outage of its daemon', () => {
  const operation = { id: '1', description: 'Restarting instance', by: null, atMs: 25_000 };
  const evidence = { requestedAtMs: 25_000, seenDownAtMs: 30_000, start: { atMs: 60_000, seenAtMs: 60_000 } };
  const after = (result: 'done' | 'failed', error: string | null) =>
    judge(
      interruption({ by: outage, evidence: { ...evidence, operation: { ...operation, result, error } } }),
    );
  expect(after('failed', 'No disk')).toMatchObject({ condition: 'down', cause: { error: 'No disk' } });
  expect(after('done', null)?.condition).toBe('stopped');
});

it('keeps a stop that was seen if a late reboot dates a later record back over it', () => {
  const by = { ...outage, downSince: seen(30_000) };
  const later = interruption({ noticedAtMs: 62_000, by, evidence: {} }, 'keptRunning');
  expect(judge(interruption({}), later)?.condition).toBe('down');
  expect(judge(later)?.condition).toBe('unknown');
});
