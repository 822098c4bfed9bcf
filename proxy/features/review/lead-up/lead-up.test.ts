import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { createSamples } from '#core/cluster/state/samples.ts';
import { ran } from '#core/domain/testing/activity.ts';
import { NOW_MS, instance, lifecycle, member, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import { coveringSteps } from '#core/history/read/steps.ts';
import type { Batch, NewOccurrence } from '#core/history/store.ts';
import {
  DAY,
  MINUTE,
  SECOND,
  batch,
  change,
  fact,
  sample,
  usageSample,
} from '#core/history/testing/batches.ts';
import { err, ok } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import { LeadUpResponse } from '#core/wire/lead-up.ts';
import { ReviewResponse } from '#core/wire/review.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';
import { readLeadUp } from './charts.ts';
import { readIncidentChanges } from './incident-changes.ts';

/** The incidents start 5 s after `at(0)`, in the middle of a step. */
const at = (seconds: number): number => NOW_MS - (NOW_MS % MINUTE) - 5 * MINUTE + seconds * SECOND;
const host = (name: string): ProblemSubject => ({ kind: 'member', name, member: name });
const WEB: ProblemSubject = { kind: 'instance', name: 'web-1', project: 'default', member: 'node-1' };
const WEB_READING = instance('web-1', 'node-1', {
  profiles: ['web'],
  autostart: true,
  networks: ['front'],
  pools: ['local'],
  volumes: ['local/data'],
});
const PART = { status: 'ok', failure: null, failingSinceMs: null, observed: 'fresh' };

function incidentOf(...subjects: ProblemSubject[]): Incident {
  const common = { severity: 'degraded', startedAtMs: at(5), endedAtMs: at(65) } as const;
  const problems = subjects.map((subject) => ({
    ...common,
    key: `member-down/${subject.name}`,
    subject,
    cause: `${subject.kind}-down`,
    text: 'down',
    witnessed: true,
  }));
  return {
    ...common,
    id: 'abc',
    cluster: 'prod',
    title: 'down',
    currentSeverity: null,
    acknowledgment: null,
    problems,
    history: [],
  };
}
const INCIDENT = incidentOf(host('node-1'));
const SCOPE = { zone: 'UTC', toMs: at(70), problems: [] };

async function start(records: Partial<Batch>, reader: Partial<HistoryReader> = {}, snapshot = snapshotOf()) {
  const view = { seq: 0, snapshot, changes: [], events: [], flapping: [] };
  const history = await makeHistory({
    view: async (atMs) =>
      ok({ view, moment: { atMs, state: 'recorded', blind: null, firstMs: 0, unreadable: 0 } }),
    instances: async () => ok({ part: snapshot.parts.members, value: [WEB_READING] }),
    ...reader,
  });
  onTestFinished(() => history.store.close());
  await history.store.write(batch(1, NOW_MS, records));
  const cluster = {
    key: 'prod',
    history: history.past('prod'),
    members: createMemberDetails(),
    view: () => view,
  };
  return {
    history,
    cluster,
    charts: async (incident = INCIDENT, nowMs = NOW_MS) =>
      (await readLeadUp(cluster, history.store, incident, 'fit', nowMs)).charts,
    changes: async (incident = INCIDENT) =>
      (await readIncidentChanges(cluster.history, incident, SCOPE)).earlierChanges.map(({ text }) => text),
  };
}

const threads = (seconds: number, cpuThreads: number) =>
  fact(
    'node-1',
    at(seconds),
    { state: PART, resources: PART, sysinfo: null, cpuThreads, memoryBytes: null },
    'host',
  );
const load = (seconds: number, value: number) =>
  sample(at(seconds), { min: value * 100, sum: value * 100, max: value * 100 });
const probed = (seconds: number, sum: number) =>
  sample(at(seconds), { metric: 'answered', min: sum, sum, max: sum });
const RISING = {
  facts: [threads(-900, 4), threads(60, 8)],
  samples: [load(-500, 1), load(-10, 3), load(0, 4), load(70, 4)],
};

function event(
  seconds: number,
  action: string,
  path = 'instances/web-1',
  more: Partial<LifecycleEvent> = {},
): NewOccurrence {
  const [atMs, subject] = [at(seconds), path.split('/').at(-1) ?? ''];
  return {
    kind: 'lifecycle',
    atMs,
    member: more.location ?? 'node-1',
    event: lifecycle(1, { atMs, action, source: `/1.0/${path}`, subject, ...more }),
  };
}
const UNREQUESTED = { requestor: { username: '', protocol: '', address: '' } };

describe('the charts of a lead-up', () => {
  it("read each member's instances once, one member after another", async () => {
    const calls: string[] = [];
    const usageOnMember: HistoryReader['usageOnMember'] = async (name) => {
      calls.push(`start ${name}`);
      await new Promise((resolve) => setImmediate(resolve));
      calls.push(`end ${name}`);
      return ok([{ ...usageSample(at(-60), { member: name }), stepMs: MINUTE }]);
    };
    const { history, charts } = await start({}, { usageOnMember });
    const summary = vi.spyOn(history.store, 'usageSummary');
    await charts(incidentOf(host('node-1'), host('node-2')));
    expect(calls).toEqual(['start node-1', 'end node-1', 'start node-2', 'end node-2']);
    expect(summary.mock.calls.map(([{ members }]) => members)).toEqual([['node-1'], ['node-2']]);
  });

  it('are shares of the capacity at each time', async () => {
    const [, chart] = await (await start(RISING)).charts();
    expect(chart?.unit).toBe('share');
    expect(chart?.lines[0]?.values.filter((value) => value !== null)).toEqual([0.25, 0.75, 1, 0.5]);
  });

  it.each([MINUTE, 20 * DAY])('take their figures from before an incident of %d ms', async (ms) => {
    const [, chart] = await (await start(RISING)).charts({ ...INCIDENT, endedAtMs: null }, at(5) + ms);
    expect(chart?.lines[0]?.before).toEqual({ first: 0.25, last: 0.75 });
  });

  it.each([
    ['between two polls', [probed(-590, 1)], 1],
    ['in an outage', [probed(-590, 0)], null],
    ['in a data gap', [], null],
  ])('continue a reading only while the member responds: %s', async (_name, probes, value) => {
    const [, chart] = await (
      await start({ samples: [load(-600, 1), probed(-600, 1), ...probes, load(-580, 2)] })
    ).charts();
    expect(chart?.lines[0]?.values.slice(0, 3)).toEqual([1, value, 2]);
  });

  it.each([
    ['was down for the rest of its step', 0, 65, 4],
    ['returned within its step', 0, 8, 3],
    ['was offline but responded', 1, 65, 3],
  ])('end with one figure in every range if the member %s', async (_name, answered, end, last) => {
    const { cluster, history } = await start({
      samples: [...RISING.samples, load(-20, 1), probed(0, answered)],
    });
    const problems = INCIDENT.problems.map((each) => ({ ...each, endedAtMs: at(end) }));
    for (const range of ['fit', 'hour', 'day'] as const) {
      const { charts } = await readLeadUp(cluster, history.store, { ...INCIDENT, problems }, range, NOW_MS);
      expect(charts[1]?.lines[0]?.before).toEqual({ first: 1, last });
    }
  });

  it.each([15 * MINUTE, 60 * MINUTE])('fall back to the last whole step of %d ms', async (stepMs) => {
    const stepAtMs = (Math.floor(at(0) / stepMs) - 1) * stepMs;
    const { charts } = await start(
      { samples: [-1, 0].map((index) => load((stepAtMs + index * stepMs - at(0)) / SECOND, 3 + index)) },
      { sampleSteps: async (wanted) => ok(coveringSteps(wanted, stepMs)) },
    );
    const startedAtMs = stepAtMs + 12 * MINUTE;
    const [, chart] = await charts({ ...INCIDENT, startedAtMs, endedAtMs: startedAtMs + MINUTE });
    expect(chart?.lines[0]?.before).toEqual({ first: 2, last: 2 });
  });

  it('include the samples that are not stored yet', async () => {
    const { cluster, charts } = await start({});
    const live = createSamples();
    live.probed({ ...member('node-1').probe, observedAtMs: at(-3), latencyMs: 840 });
    cluster.members.series = (_name, range, nowMs) => live.series(range, nowMs);
    expect((await charts({ ...INCIDENT, endedAtMs: null }, at(20)))[2]?.lines[0]?.before?.last).toBe(840);
  });

  it('show some members of a large cluster, and say so', async () => {
    const names = ['a', 'b', 'c', 'd', 'e', 'f'];
    const samples = names.map((name) => sample(at(-10), { member: name }));
    const { charts } = await start(
      { samples },
      {},
      { ...snapshotOf(), members: names.map((name) => member(name)) },
    );
    const [, chart] = await charts(incidentOf({ kind: 'cluster', name: null, member: null }));
    expect([chart?.title, chart?.lines.length]).toEqual(['Load of 4 of 6 members', 4]);
  });

  it('say why they are missing', async () => {
    const { rings, ...rest } = snapshotOf();
    const { charts } = await start(
      {},
      {},
      {
        ...rest,
        rings: {
          ...rings,
          resources: { ...rings.resources, status: 'refused' },
          state: { ...rings.state, status: 'unsupported' },
        },
      },
    );
    expect((await charts()).map(({ missing }) => missing)).toEqual(
      ['not permitted', 'did not report', 'no data'].map((text) => expect.stringContaining(text)),
    );
  });

  it('fail one by one', async () => {
    const { charts } = await start(
      {},
      {
        samples: async () => err({ kind: 'busy', message: 'locked' }),
        instanceUsage: async () => ok([{ ...usageSample(at(-60)), stepMs: MINUTE }]),
      },
    );
    expect(await charts(incidentOf(WEB, { kind: 'pool', name: 'local', member: 'node-2' }))).toMatchObject([
      { title: 'CPU of web-1', lines: [{ before: { last: 0.5 } }] },
      { title: 'Memory of web-1', unit: 'bytes' },
      { metric: 'pool', missing: 'The history could not be read.' },
    ]);
  });
});

describe('the earlier changes', () => {
  const restart = {
    id: 'a',
    verb: 'restart',
    what: 'web-1',
    by: 'ana',
    startedAtMs: at(-100),
    state: 'done',
    message: null,
    instances: null,
  } as const;
  const LOWERED = {
    differences: [{ key: 'limits.memory', kind: 'changed' as const, before: '1GiB', after: '64MiB' }],
  };
  const SECONDS = (at(0) - NOW_MS) / 1000;
  const ownPath = 'cluster/members/node-1';
  it.each<[string, Partial<Batch>, string[]]>([
    [
      'omit reads, other members, other times and the onset',
      {
        occurrences: [
          event(-3700, 'instance-updated'),
          event(-90, 'instance-file-retrieved'),
          event(-80, 'instance-updated', 'instances/db', { location: 'node-2' }),
          event(-70, 'profile-updated', 'profiles/unused'),
          event(1, 'instance-shutdown', undefined, UNREQUESTED),
          event(9, 'instance-updated'),
        ],
        changes: [change(1, at(0), { kind: 'roles', before: 'database', after: '' })],
      },
      [],
    ],
    [
      'are found behind many commands',
      {
        occurrences: [
          event(-2000, 'profile-updated', 'profiles/web', { edit: { ...LOWERED, instances: 2 } }),
          ...Array.from({ length: 1001 }, (_, index) => event(-index, 'instance-exec')),
        ],
      },
      ['ops changed the profile web: limits.memory 1GiB → 64MiB, in 2 instances'],
    ],
    [
      'join repetitions and bulk commands, but not edits with different values',
      {
        occurrences: [
          event(-1200, 'instance-restarted'),
          event(-1000, 'instance-restarted'),
          event(-900, 'instance-updated', undefined, { edit: LOWERED }),
          event(-600, 'instance-updated'),
          event(-61, 'instance-stopped'),
          event(-60, 'instance-stopped', 'instances/db'),
        ],
      },
      [
        'ops restarted web-1 (2 times)',
        'ops changed web-1: limits.memory 1GiB → 64MiB',
        'ops changed web-1',
        'ops stopped web-1 and db',
      ],
    ],
    [
      'list a move once',
      {
        occurrences: [
          event(-62, 'instance-shutdown', undefined, { location: 'node-2' }),
          event(-61, 'instance-migrated', undefined, { ...UNREQUESTED, location: 'node-2' }),
          event(-60, 'instance-started'),
          ran([SECONDS - 63, SECONDS - 59], 'Migrating instance', 'web-1', 'ops'),
        ],
      },
      ['ops moved web-1 from node-2 to node-1'],
    ],
    [
      'list an action once',
      {
        occurrences: [
          event(-95, 'instance-restarted', undefined, { operator: 'ana' }),
          { kind: 'action', atMs: at(-94), member: null, action: restart },
        ],
      },
      ['ana restarted web-1'],
    ],
    [
      'list an evacuation once',
      {
        occurrences: [
          event(-95, 'instance-migrated', undefined, { maintenanceOf: 'node-1' }),
          event(-90, 'cluster-member-evacuated', ownPath),
        ],
        changes: [
          change(1, at(-99), { kind: 'maintenance', after: 'evacuation started' }),
          change(2, at(-89), { kind: 'maintenance', after: 'evacuation finished' }),
        ],
      },
      ['ops evacuated node-1'],
    ],
    [
      'say who edited a member, and what',
      {
        occurrences: [event(-20, 'cluster-member-updated', ownPath)],
        changes: [change(1, at(-19), { kind: 'roles', before: '', after: 'event-hub' })],
      },
      ['ops changed node-1: became event-hub'],
    ],
    [
      'are the latest five, preferring those of users',
      {
        occurrences: ['a', 'b', 'c', 'd', 'e', 'f'].map((name, index) =>
          event(-3500 + 660 * index, 'instance-started', `instances/${name}`, index === 0 ? {} : UNREQUESTED),
        ),
      },
      ['ops started a', 'c started', 'd started', 'e started', 'f started'],
    ],
    [
      "give each of a member's edits its own author",
      {
        occurrences: ['ana', 'ben'].map((username, index) =>
          event(-30 + 9 * index, 'cluster-member-updated', ownPath, {
            requestor: { username, protocol: 'unix', address: '' },
          }),
        ),
        changes: ['a', 'b'].map((key, index) =>
          change(index + 1, at(-29 + 9 * index), { kind: 'config', before: '', after: `user.${key}=1` }),
        ),
      },
      ['ana changed node-1: user.a added', 'ben changed node-1: user.b added'],
    ],
    [
      'omit a rejected edit of a profile',
      {
        occurrences: [
          event(-90, 'profile-updated', 'profiles/web'),
          event(-60, 'profile-updated', 'profiles/web', { edit: { differences: [], instances: 0 } }),
        ],
      },
      [],
    ],
    [
      'include what the instances use, and the settings and members of the cluster',
      {
        occurrences: [
          ...['node-3', 'node-2', 'node-1'].map((location) =>
            event(-90, 'network-updated', 'networks/front', {
              location,
              ...(location !== 'node-2' && UNREQUESTED),
            }),
          ),
          event(-85, 'network-updated', 'networks/unused'),
          event(-80, 'storage-volume-updated', 'storage-pools/local/volumes/custom/default_data'),
          event(-75, 'storage-volume-updated', 'storage-pools/local/volumes/custom/default_unused'),
          event(-70, 'storage-pool-updated', 'storage-pools/local'),
          event(-60, 'config-updated', '', { location: 'node-3' }),
          event(-50, 'cluster-member-removed', 'cluster/members/node-4', { location: 'node-3' }),
        ],
      },
      [
        'ops edited the network front',
        'ops changed the volume data in pool local',
        'ops changed the storage pool local',
        'ops changed the server configuration',
        'ops removed node-4',
      ],
    ],
  ])('%s', async (_name, records, texts) => {
    expect(await (await start(records)).changes()).toEqual(texts);
  });

  it('put an edit before routine work, and count short-lived instances', async () => {
    const jobs = Array.from({ length: 8 }, (_, index) => [
      event(-2000 + 100 * index, 'instance-created', `instances/job-${index}`),
      event(-1950 + 100 * index, 'instance-deleted', `instances/job-${index}`),
    ]);
    const starts = ['a', 'b', 'c', 'd', 'e'].map((name, index) =>
      event(-2900 + 660 * index, 'instance-started', `instances/${name}`),
    );
    const { cluster } = await start({
      occurrences: [
        event(-3000, 'instance-updated', undefined, { edit: LOWERED }),
        ...jobs.flat(),
        ...starts,
      ],
    });
    const { earlierChanges, otherChanges } = await readIncidentChanges(cluster.history, INCIDENT, SCOPE);
    expect(earlierChanges.map(({ text }) => text)).toEqual([
      'ops changed web-1: limits.memory 1GiB → 64MiB',
      ...['b', 'c', 'd', 'e'].map((name) => `ops started ${name}`),
    ]);
    expect(otherChanges).toMatchObject({
      label: '17 other changes',
      detail: 'mostly to instances that ops created and deleted',
    });
  });

  it('of an instance omit its neighbors and namesakes', async () => {
    const occurrences = [
      event(-300, 'instance-updated'),
      event(-200, 'instance-updated', 'instances/db'),
      event(-100, 'instance-updated', undefined, { project: 'shop' }),
    ];
    expect(await (await start({ occurrences })).changes(incidentOf(WEB))).toEqual(['ops changed web-1']);
  });
});

it('serves the lead-up in its route, the review and the report', async () => {
  const { history } = await start({
    ...RISING,
    occurrences: [event(-60, 'instance-updated', 'instances/a|b')],
  });
  await history.store.putRecords(incidentRecords(INCIDENT), NOW_MS);
  const app = await makeApp({ history });
  onTestFinished(() => app.close());
  const get = (path: string) => app.inject(`/api/clusters/prod/${path}`);
  expect(LeadUpResponse.parse((await get('lead-up?incident=abc&range=day')).json()).fromMs).toBe(at(5) - DAY);
  expect(ReviewResponse.parse((await get('review?incident=abc')).json()).earlierChanges).toHaveLength(1);
  expect((await get('export?incident=abc')).body).toMatch(
    /ops changed a&#124;b.*Load of node-1: 25% to 75%/s,
  );
  const rejected = await Promise.all(
    ['', '?incident=abc&range=year', '?incident=x'].map((query) => get(`lead-up${query}`)),
  );
  expect(rejected.map(({ statusCode }) => statusCode)).toEqual([400, 400, 404]);
});

describe('a freeze before an incident', () => {
  const [pause, resume] = [event(-200, 'instance-paused'), event(-100, 'instance-resumed')];
  const snapshot = (seconds: number, name = 'web-1') =>
    event(seconds, 'instance-snapshot-created', `instances/${name}/snapshots/s1`);

  it.each([
    ['is omitted if a snapshot caused it', [snapshot(-200.05), pause, resume], 0],
    [
      'is omitted if a backup caused it',
      [pause, resume, event(-99, 'instance-backup-created', 'instances/web-1/backups/b')],
      0,
    ],
    ['is listed if it did not end', [snapshot(-200.05), pause], 1],
    ['is listed if the snapshot was taken during it', [pause, snapshot(-150), resume], 2],
    ['is listed if the snapshot was much earlier', [snapshot(-300), pause, resume], 2],
    ["is listed beside another instance's snapshot", [snapshot(-200.05, 'db'), pause, resume], 2],
  ])('%s', async (_title, occurrences, lines) => {
    expect(await (await start({ occurrences })).changes()).toHaveLength(lines);
  });
});
