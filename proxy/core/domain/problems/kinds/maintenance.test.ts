import { describe, expect, it } from 'vitest';
import {
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  evacuated,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Verdict } from '#core/wire/verdict.ts';

const record = (fields: Partial<Maintenance> = {}): Maintenance => ({
  id: 'op',
  kind: 'evacuate',
  state: 'running',
  operation: 'op',
  by: 'ana',
  startedAtMs: NOW_MS - 4 * MINUTE,
  endedAtMs: null,
  progress: null,
  error: null,
  ...fields,
});
const ended = (state: Maintenance['state']): Maintenance => record({ state, endedAtMs: NOW_MS - 3 * MINUTE });
const node3 = (fields: Partial<Member>): Member => evacuated('node-3', 4 * MINUTE, fields);
const verdictWith = (member: Member, scene: SnapshotOverrides = {}): Verdict =>
  assess(snapshotOf({ members: [...threeHealthy().slice(0, 2), member], ...scene }), NOW_MS);
const codesOf = ({ reasons }: Verdict): string[] => reasons.map(({ code }) => code);
const refused = { ...failed('forbidden', null), status: 'refused', everyMs: MINUTE } as const;
const off = silent({ forMs: MINUTE });

describe('while an operation runs', () => {
  it.each<[string, Member, string]>([
    [
      'counts moved and stopped instances separately',
      node3({ maintenance: record({ progress: { total: 4, moved: 1, stopped: 2 } }) }),
      'Evacuating node-3: 1 of 4 instances moved, 2 stopped. Do not power it off yet.',
    ],
    [
      'follows a restore although the member is already Online',
      online('node-3', undefined, {
        maintenance: record({ kind: 'restore', progress: { total: 3, moved: 2, stopped: 0 } }),
      }),
      'Restoring node-3: 2 of 3 instances moved back.',
    ],
    [
      'falls back to the status',
      node3({ status: 'Evacuating' }),
      'Evacuating node-3. Do not power it off yet.',
    ],
  ])('%s', (_title, member, sentence) => {
    expect(verdictWith(member)).toMatchObject({ level: 'ok', sentence });
  });

  it('puts a failure first and keeps the warning', () => {
    const members = [
      ...threeHealthy().slice(0, 2),
      node3({ maintenance: record() }),
      offline('node-4', MINUTE, { roles: [] }),
    ];
    const { level, sentence } = assess(snapshotOf({ members }), NOW_MS);
    expect(level).toBe('degraded');
    expect(sentence).toMatch(/^node-4 .* Do not power it off yet\.$/);
  });
});

describe('an unreachable evacuated member', () => {
  it('is in maintenance, with the user, the time and the effect on quorum', () => {
    expect(verdictWith(node3({ probe: off, maintenance: ended('done') }))).toMatchObject({
      level: 'ok',
      sentence: 'node-3 is down for maintenance. Evacuated by ana 4 min ago.',
      quorum: { present: 2, headroom: 0 },
    });
  });

  it.each<[string, Partial<Member>]>([
    ['it was healed', { evacuatedBy: 'cluster' }],
    ['it went silent before it was evacuated', { probe: silent({ forMs: 6 * MINUTE }) }],
    ['the evacuation is still running', { maintenance: record() }],
    [
      'the operation vanished with it',
      { maintenance: ended('unknown'), probe: silent({ forMs: 4 * MINUTE }) },
    ],
    ['instances were still running', { leftRunning: 1 }],
  ])('is a failure if %s', (_title, fields) => {
    const verdict = verdictWith(node3({ probe: off, ...fields }));
    expect([verdict.level, codesOf(verdict)[0]]).toEqual(['degraded', 'evacuated-silent']);
  });

  it('does not hide a lost quorum', () => {
    const members = [...threeHealthy().slice(0, 1), offline('node-2'), node3({ probe: off })];
    const verdict = assess(snapshotOf({ members, parts: { members: failed('lxd-error', MINUTE) } }), NOW_MS);
    expect([verdict.level, codesOf(verdict)[0]]).toEqual(['critical', 'quorum-lost']);
  });
});

describe('an evacuated member without an operation', () => {
  it.each<[string, Partial<Member>, SnapshotOverrides, string]>([
    ['instances still run on it', { leftRunning: 2 }, {}, 'is incomplete: 2 instances still run there'],
    ['its result is unknown', { maintenance: ended('unknown') }, {}, 'may still run there'],
    ['it failed and nothing was counted', { maintenance: ended('failed') }, {}, 'may still run there'],
    [
      'operations are not visible',
      { leftRunning: 1 },
      { rings: { operations: refused } },
      'incomplete or still running',
    ],
  ])('warns against powering off if %s', (_title, fields, scene, text) => {
    const verdict = verdictWith(node3(fields), scene);
    expect([verdict.level, ...codesOf(verdict)]).toEqual(['degraded', 'evacuation-incomplete']);
    expect(verdict.sentence).toContain(text);
    expect(verdict.sentence).toContain('Do not power it off');
  });

  it('is in maintenance if nothing runs on it after a failure', () => {
    expect(codesOf(verdictWith(node3({ maintenance: ended('failed'), leftRunning: 0 })))).toEqual([
      'evacuated',
    ]);
  });

  it('reports that its instances are not visible', () => {
    expect(verdictWith(node3({}), { rings: { instances: refused } }).reasons[0]?.text).toContain(
      'cannot see',
    );
  });
});
