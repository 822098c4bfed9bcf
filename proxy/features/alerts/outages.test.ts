import { expect, it } from 'vitest';
import {
  NOW_MS,
  evacuated,
  failed,
  memberRow,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
} from '../../domain/testing/snapshots.ts';
import type { Member } from '../../wire/snapshot.ts';
import { type TrackedAlert, createOutages } from './outages.ts';
import { problemsOf } from './problems.ts';

const VOTER = { roles: ['database'] };
const with2 = (member: Member): Member[] =>
  threeHealthy().map((each) => (each.server_name === 'node-2' ? member : each));
const dead2 = offline('node-2', undefined, { ...VOTER, probe: silent() });

/** Advances the tracker one second at a time with a given cluster state, and collects the alerts. */
function watching(open: TrackedAlert[] = []) {
  const outages = createOutages('prod', 15_000, open, 0);
  let atS = 0;
  return (seconds: number, scene: Member[] | ReturnType<typeof snapshotOf>, silenced?: string) => {
    const snapshot = Array.isArray(scene) ? snapshotOf({ members: scene }) : scene;
    const problems = problemsOf(snapshot, NOW_MS);
    const told: TrackedAlert[] = [];
    for (const end = atS + seconds; atS < end; atS += 1)
      told.push(...outages.step(problems, (member) => member === silenced, atS * 1000));
    return told;
  };
}

it('tells of a member that stays away, and when it is back', () => {
  const pass = watching();
  expect(pass(5, threeHealthy())).toEqual([]);
  expect(pass(15, with2(dead2))).toEqual([]);
  const [began, ...more] = pass(100, with2(dead2));
  expect(more).toEqual([]);
  expect(began).toMatchObject({ level: 'degraded', members: ['node-2'], beganAtMs: 5000, endedAtMs: null });
  expect(began?.text).toBe(
    'node-2 has been offline for 4 min. node-2 does not respond: the host may be down. The state of its instances is unknown.',
  );
  // A brief recovery does not resolve the alert.
  expect(pass(10, threeHealthy())).toEqual([]);
  expect(pass(10, with2(dead2))).toEqual([]);
  expect(pass(20, threeHealthy())).toMatchObject([{ id: began?.id, beganAtMs: 5000, endedAtMs: 139_000 }]);
});

it('makes one alert of an outage of 200 members, and another one of what comes later', () => {
  const pass = watching();
  const all = (make: (name: string) => Member) => [
    ...threeHealthy(),
    ...memberRow(200, (name) => make(`big-${name}`)),
  ];
  const told = pass(
    60,
    all((name) => offline(name, undefined, { probe: silent() })),
  );
  expect(told).toHaveLength(1);
  expect(told[0]?.members).toHaveLength(200);
  const later = pass(60, [
    ...all((name) => offline(name, undefined, { probe: silent() })).filter(
      ({ server_name }) => server_name !== 'node-2',
    ),
    dead2,
  ]);
  expect(later.map(({ members }) => members)).toEqual([['node-2']]);
  expect(pass(60, with2(dead2))).toMatchObject([{ id: told[0]?.id, endedAtMs: expect.any(Number) }]);
});

it('tells nothing of a member that was evacuated on purpose, not even when it is off', () => {
  const pass = watching();
  expect(pass(100, with2(evacuated('node-2', undefined, { roles: [] })))).toEqual([]);
  expect(pass(100, with2(evacuated('node-2', undefined, { roles: [], probe: silent() })))).toEqual([]);
  const byItself = evacuated('node-2', undefined, { ...VOTER, evacuatedBy: 'cluster', probe: silent() });
  expect(pass(100, with2(byItself))).toHaveLength(1);
});

it('calls nobody well while the cluster is out of reach, and tells that it became critical', () => {
  const pass = watching();
  const [began] = pass(30, with2(dead2));
  const lost = snapshotOf({
    members: [
      online('node-1', ['database']),
      dead2,
      offline('node-3', undefined, { ...VOTER, probe: silent() }),
    ],
    parts: { members: failed('timeout', 60_000) },
  });
  const [critical, ...more] = pass(60, lost);
  expect([critical?.level, more]).toEqual(['critical', []]);
  const ended = pass(30, threeHealthy());
  expect(new Set(ended.map(({ id }) => id))).toEqual(new Set([began?.id, critical?.id]));
});

it('tells after a silence what is still wrong', () => {
  const pass = watching();
  expect(pass(100, with2(dead2), 'node-2')).toEqual([]);
  expect(pass(1, with2(dead2))).toMatchObject([{ members: ['node-2'], beganAtMs: 0 }]);
});

it('goes on after a restart with what was told', () => {
  const [began] = watching()(30, with2(dead2));
  if (began === undefined) throw new Error('nothing was told');
  const pass = watching([began]);
  expect(pass(30, with2(dead2))).toEqual([]);
  expect(pass(30, threeHealthy())).toMatchObject([{ id: began.id, endedAtMs: expect.any(Number) }]);
});

it('tells in time, and ends in time, when the clock was a day ahead as it began', () => {
  const outages = createOutages('prod', 15_000, [], 0);
  const step = (members: Member[], atS: number): TrackedAlert[] =>
    outages.step(problemsOf(snapshotOf({ members }), NOW_MS), () => false, atS * 1000);
  expect(step(with2(dead2), 86_400)).toEqual([]);
  expect(step(with2(dead2), 1)).toEqual([]);
  expect(step(with2(dead2), 16)).toMatchObject([{ members: ['node-2'], beganAtMs: 1000 }]);
  expect(step(with2(dead2), 86_416)).toEqual([]);
  expect(step(threeHealthy(), 18)).toEqual([]);
  expect(step(threeHealthy(), 33)).toMatchObject([{ endedAtMs: 18_000 }]);
});

const since = { atMs: NOW_MS, witnessed: true };
const unavailable = [{ kind: 'pool' as const, name: 'data', since, instances: null }];
const withoutPool = online('node-2', ['database'], { unavailable });
const stopped = (name: string, watched = true) =>
  ({ project: 'default', name, kind: 'stopped', member: 'node-2', since, watched }) as const;

it('alerts on an unavailable pool separately from a simultaneous member outage', () => {
  const members = [
    online('node-1', ['database-leader', 'database']),
    withoutPool,
    offline('node-3', undefined, VOTER),
  ];
  const pass = watching();
  expect(pass(20, members).map(({ keys }) => keys)).toEqual([
    ['outage/member/node-3'],
    ['hosted/pool/data/node-2'],
  ]);
  expect(pass(20, with2(withoutPool)).map(({ members: ended }) => ended)).toEqual([['node-3']]);
});

it('keeps a pool alert open, and alerts again, when its member goes down', () => {
  const pass = watching();
  expect(pass(20, with2(withoutPool))).toMatchObject([
    { text: expect.stringContaining('pool data is unavailable') },
  ]);
  expect(pass(60, with2({ ...dead2, unavailable }))).toMatchObject([
    { keys: ['outage/member/node-2'], endedAtMs: null },
  ]);
});

it('alerts on each watched instance once, and not on unwatched ones', () => {
  const pass = watching();
  const alertsFor = (...instanceProblems: ReturnType<typeof stopped>[]) =>
    pass(20, snapshotOf({ instanceProblems })).map(({ text }) => text.split(' ')[0]);
  expect(alertsFor(stopped('scratch', false))).toEqual([]);
  expect(alertsFor(stopped('db-1'))).toEqual(['db-1']);
  expect(alertsFor(stopped('db-1'), stopped('db-2'))).toEqual(['db-2']);
});

it('limits the text of an alert about many instances', () => {
  const instanceProblems = Array.from({ length: 200 }, (_, index) => stopped(`web-${index}`));
  expect(watching()(20, snapshotOf({ instanceProblems }))).toMatchObject([
    { text: expect.stringMatching(/ 190 more problems\.$/) },
  ]);
});

it('alerts on a member that stays evacuated for too long', () => {
  const alerts = watching()(20, with2(evacuated('node-2', 2 * 86_400_000, VOTER)));
  expect(alerts).toMatchObject([{ keys: ['evacuated-too-long/member/node-2'] }]);
});

it('says that instances are probably running if the member refuses connections', () => {
  const [alert] = watching()(20, with2({ ...dead2, probe: silent({}, 'refused') }));
  expect(alert?.text).toContain('probably still running');
});
