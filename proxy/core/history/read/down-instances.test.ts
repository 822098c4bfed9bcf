import { expect, it } from 'vitest';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import { downInstancesOf } from './down-instances.ts';
import type { Interruption } from './transitions.ts';

const [since, member] = [{ atMs: 1000, witnessed: true }, 'h1'];
const OUTAGE = { kind: 'outage', member, outageAtMs: 1000, since } as const;
const back = { atMs: 9000, witnessed: true };
const RESTARTED: Pick<InstanceRecord, 'by' | 'state'> = {
  by: { ...OUTAGE, downSince: since },
  state: { is: 'running', atMs: 9000, since: back, afterMs: 9000, on: member, result: 'restarted' },
};

const interruptions = (prefix: string, length: number, course: typeof RESTARTED): Interruption[] =>
  Array.from({ length }, (_, index) => ({
    record: {
      ...{ project: 'shop', name: `${prefix}-${index}`, member, evidence: {} },
      ...{ noticedAtMs: 1000, lastRunningAtMs: 0, lastUsedAtMs: 0 },
      ...course,
    },
    untilMs: 9000,
    diagnosis: undefined,
  }));

it('gives the outage of each instance that does not fit', () => {
  const { refs, omitted, omittedOutages } = downInstancesOf(
    interruptions('web', 326, RESTARTED),
    [],
    (ref) => ref,
  );
  expect([refs.length, omitted, omittedOutages?.length]).toEqual([100, 226, 226]);
  expect(omittedOutages?.[0]?.outages).toEqual([
    { kind: 'down', startedAtMs: 1000, witnessed: true, endedAtMs: 9000 },
  ]);
});

it('prefers the instances that were down to those whose state is unknown', () => {
  const unknown = interruptions('app', 100, { by: OUTAGE, state: { is: 'due', atMs: 1000, dueAtMs: 1000 } });
  const found = downInstancesOf([...unknown, ...interruptions('web', 1, RESTARTED)], [], (ref) => ref);
  expect(found.refs[0]?.name).toBe('web-0');
  expect(found.omittedOutages).toMatchObject([{ outages: [{ kind: 'unknown' }] }]);
});
