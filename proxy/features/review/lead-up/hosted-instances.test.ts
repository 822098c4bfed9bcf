import { describe, expect, it } from 'vitest';
import { GIB, instance } from '#core/domain/testing/snapshots.ts';
import type { UsagePoint } from '#core/history/store.ts';
import { MINUTE, usageSample } from '#core/history/testing/batches.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { hostedInstances } from './hosted-instances.ts';
import { topByMemory, topBySize } from './top-instances.ts';

const HOST: ProblemSubject = { kind: 'member', name: 'h1', member: 'h1' };
const POOL: ProblemSubject = { kind: 'pool', name: 'data', member: 'h1' };
const SHARED: ProblemSubject = { ...POOL, member: null };

const listing = (name: string, rest: Partial<MonitoredInstance> = {}): MonitoredInstance => ({
  ...instance(name, 'h1'),
  placement: { rootPool: 'data' },
  ...rest,
});
const point = (name: string, minute: number, gib: number): UsagePoint => ({
  ...usageSample(minute * MINUTE, { name, member: 'h1', memoryBytes: gib * GIB, sizeBytes: gib * GIB }),
  stepMs: MINUTE,
});

/** `idle2` ends with 200 GiB, and `db` grows by 50. */
function topOf(
  subject: ProblemSubject,
  earlier: MonitoredInstance[],
  listed: MonitoredInstance[],
  first: UsagePoint[] = [],
) {
  const points = [...first, point('db', 0, 10), point('db', 9, 60), point('idle2', 9, 200)];
  const lists = { startMs: MINUTE, earlier: [listing('db'), ...earlier], listed: [listing('db'), ...listed] };
  const usage = {
    lead: { fromMs: 0, toMs: 10 * MINUTE },
    problems: [],
    ...hostedInstances(subject, points, lists),
  };
  return (subject.kind === 'pool' ? topBySize : topByMemory)(usage);
}

describe.each([HOST, POOL, SHARED])('growth in a $kind on $member', (subject) => {
  const renamed = [listing('idle2', { formerly: { project: 'default', name: 'idle', atMs: 5 * MINUTE } })];

  it('continues through a rename', () => {
    expect(topOf(subject, [listing('idle')], renamed, [point('idle', 0, 200)])?.name).toBe('db');
    expect(topOf(subject, [listing('idle')], renamed, [point('idle', 0, 5)])).toMatchObject({
      name: 'idle2',
      first: 5 * GIB,
    });
    expect(topOf(subject, [listing('idle', { uuid: 'u' })], [listing('idle2', { uuid: 'u' })])?.name).toBe(
      'db',
    );
  });

  it('includes all of a new instance', () => {
    expect(topOf(subject, [], [listing('idle2', { createdAtMs: 5 * MINUTE })])?.name).toBe('idle2');
  });

  it('includes a moved instance, except in a shared pool', () => {
    const top = topOf(subject, [listing('idle2', { location: 'h2' })], [listing('idle2')]);
    expect(top?.name).toBe(subject === SHARED ? 'db' : 'idle2');
  });
});

it.each([
  [900, undefined],
  [300, { name: 'db', rank: 'largest', member: 'h1' }],
])('names the largest of %d GiB only if one without a size cannot be larger', (gib, expected) => {
  const listed = [listing('db'), listing('unsized')];
  const hosted = hostedInstances(SHARED, [point('db', 9, 200)], { startMs: 0, earlier: listed, listed });
  const top = topBySize({
    lead: { fromMs: 0, toMs: 10 * MINUTE },
    problems: [],
    whole: { amount: gib * GIB },
    ...hosted,
  });
  expect(top).toEqual(expected && expect.objectContaining(expected));
});
