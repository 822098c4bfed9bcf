import { describe, expect, it } from 'vitest';
import { DAY, MINUTE, NOW_MS, SECOND, operation } from '#core/domain/testing/snapshots.ts';
import { createOperationTracker } from '#core/history/write/occurrences.ts';
import type { Operation } from '#core/wire/operation.ts';
import { createOperations } from './operations.ts';
import { createRepeatedOperations } from './repeated-operations.ts';

const UNKNOWN_TASK = { description: 'Polishing the widgets', subjects: [] };

type Run = Partial<Operation> & { tookMs?: number };

const FAULTS: readonly (readonly [what: string, fields: Run])[] = [
  ['fails', { status: 'Failure', status_code: 400, err: 'database is locked' }],
  ['is canceled', { status: 'Cancelled', status_code: 401 }],
  ['was stuck', { tookMs: 31 * MINUTE }],
];

/** Connects the live list to the history, as the poller and the recorder do. */
function begin({ namesRequestors = true } = {}) {
  const repeats = createRepeatedOperations();
  const operations = createOperations(undefined, undefined, repeats, () => namesRequestors);
  const tracker = createOperationTracker(repeats);
  const stored: Operation[] = [];
  let [nowMs, lastId] = [NOW_MS, 0];
  const publish = (dueMs = nowMs): Operation[] => {
    const list = operations.list(nowMs);
    for (const each of [...tracker.ended(list, nowMs), ...tracker.counted(dueMs, nowMs)])
      if (each.kind === 'operation') stored.push(each.operation);
    return list;
  };
  /** Takes at least a minute. Returns whether it was listed just before and just after its end. */
  const run = ({ tookMs = 20, ...fields }: Run = {}): boolean[] => {
    const [id, createdAtMs] = [String((lastId += 1)), nowMs];
    const isListed = (): boolean => publish().some((each) => each.id === id);
    const started = operation(id, { ...UNKNOWN_TASK, ...fields, createdAtMs, updatedAtMs: nowMs });
    operations.update({ ...started, status: 'Running', status_code: 103 }, nowMs);
    nowMs += tookMs;
    const before = isListed();
    operations.update(
      { ...started, status: 'Success', status_code: 200, ...fields, updatedAtMs: nowMs },
      nowMs,
    );
    const after = isListed();
    nowMs = Math.max(nowMs, createdAtMs + MINUTE);
    return [before, after];
  };
  return {
    run,
    repeat(times: number, fields?: Run): void {
      for (let index = 0; index < times; index += 1) run(fields);
    },
    /** Returns what is stored after a stop. */
    stop(): Operation[] {
      publish(Infinity);
      return stored;
    },
    stored,
  };
}

const runsIn = (stored: readonly Operation[]): number =>
  stored.reduce((sum, { repeats }) => sum + (repeats?.count ?? 1), 0);

describe('an unknown operation that runs every minute', () => {
  const MONTH = (30 * DAY) / MINUTE;

  it.each([
    { what: 'is brief' },
    { what: 'takes half a minute', fields: { tookMs: 30 * SECOND } },
    { what: 'has a subject', fields: { project: 'shop', subjects: ['/1.0/widgets/a'] } },
    { what: 'is on a server without requestors', namesRequestors: false },
  ])('takes 31 rows a day for a month, which count all runs, if it $what', (given) => {
    const { repeat, stop } = begin(given);
    repeat(MONTH, given.fields);
    const stored = stop();
    expect(stored.length).toBeLessThanOrEqual(30 * 31);
    expect(runsIn(stored)).toBe(MONTH);
    expect(new Set(stored.map(({ status }) => status))).toEqual(new Set(['Success']));
  });

  it('is listed only the first 30 times on each member', () => {
    const { run, repeat } = begin();
    repeat(29);
    expect([run(), run(), run({ location: 'node-2' })]).toEqual([
      [true, true],
      [false, false],
      [true, true],
    ]);
  });

  it('has its count stored after a day, also if it no longer runs', () => {
    const { run, repeat, stored } = begin();
    repeat(33);
    run({ description: 'Something else', tookMs: DAY });
    expect(stored).toContainEqual(
      expect.objectContaining({ location: 'node-1', repeats: { count: 3, sinceMs: NOW_MS + 30 * MINUTE } }),
    );
  });

  it.each(FAULTS)('is listed and stored each time that it %s', (_what, fields) => {
    const { run, repeat, stop } = begin();
    repeat(33);
    repeat(60, fields);
    expect(run(fields)[1]).toBe(true);
    expect(stop().filter(({ repeats }) => repeats === undefined)).toHaveLength(30 + 61);
  });

  it('is listed while it takes long', () => {
    const { run, repeat } = begin();
    repeat(3);
    repeat(60, { tookMs: 15 * SECOND });
    expect(run({ tookMs: 15 * SECOND })[0]).toBe(true);
  });
});

describe('the housekeeping of LXD 6.10', () => {
  const description = 'Synchronizing operations';

  it('is neither listed nor stored', () => {
    const { run, stop } = begin();
    expect([run({ description }), run({ description })].flat()).not.toContain(true);
    expect(stop()).toEqual([]);
  });

  it.each([...FAULTS, ['is slow', { tookMs: 15 * SECOND }] as const])(
    'is listed and stored if it %s',
    (_what, fields) => {
      const { run, stop } = begin();
      run({ description });
      expect(run({ description, ...fields })).toEqual([fields.tookMs !== undefined, true]);
      expect(stop()).toHaveLength(1);
    },
  );
});

it('lists and stores each run of hourly snapshots on ten members', () => {
  const { run, repeat, stop } = begin();
  const description = 'Creating scheduled instance snapshots';
  for (let hour = 0; hour < 48; hour += 1) {
    for (let member = 1; member <= 10; member += 1)
      expect(run({ description, location: `node-${member}` })).toEqual([true, true]);
    repeat(50, { description: 'Synchronizing operations' });
  }
  expect(stop()).toHaveLength(48 * 10);
});

it.each([
  { what: 'names its user', fields: { requestor: 'ana' } },
  {
    what: 'has a project on a server without requestors',
    fields: { project: 'default' },
    namesRequestors: false,
  },
  {
    what: 'has a subject on a server without requestors',
    fields: { subjects: ['/1.0/instances/db'] },
    namesRequestors: false,
  },
  { what: 'is an evacuation', fields: { description: 'Evacuating cluster member' } },
])('stores each run of an operation that $what', (given) => {
  const { repeat, stop } = begin(given);
  repeat(200, given.fields);
  expect(stop().map(({ repeats }) => repeats)).toEqual(Array.from({ length: 200 }));
});
