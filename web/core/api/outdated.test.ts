import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import { identify } from '~domain/problems/detect.ts';
import {
  NOW_MS,
  STILL_FRESH_MS,
  TOO_OLD_MS,
  notProbed,
  ok,
  online,
  pollState,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { InstanceCounts } from '~wire/member-metrics.ts';
import { ProxyFailure } from './client.ts';
import { markOutdated } from './outdated.ts';

const viewOf = (differs: Parameters<typeof snapshotOf>[0] = {}, changes: ClusterView['changes'] = []) => ({
  seq: 1,
  snapshot: snapshotOf({ members: [online('node-1'), online('node-2')], ...differs }),
  changes,
  events: [],
  flapping: [],
});

/** Returns the queries that `after` invalidates, by topic and member. */
function outdated(before: ClusterView, after: ClusterView): string[] {
  const client = new QueryClient();
  const keys = [
    ...['node-1', 'node-2'].flatMap((name) => [
      ['cluster', 'prod', 'detail', name],
      ['cluster', 'prod', 'hardware', name],
      ['cluster', 'prod', 'instances', name],
      ['cluster', 'prod', 'series', name, 'hour'],
      ['cluster', 'prod', 'statusHistory', name],
    ]),
    ['cluster', 'lab', 'statusHistory', null],
  ];
  for (const queryKey of keys) client.setQueryData(queryKey, {});
  markOutdated(client, before, after);
  return keys
    .filter((queryKey) => client.getQueryState(queryKey)?.isInvalidated)
    .map((key) => key.slice(2).join(' '));
}

it('refetches a query that was invalidated during its first fetch', async () => {
  const client = new QueryClient();
  const answers = [Promise.withResolvers<string>(), Promise.withResolvers<string>()];
  let asked = 0;
  const observer = new QueryObserver(client, {
    queryKey: ['cluster', 'prod', 'statusHistory', 'node-1'],
    queryFn: () => {
      asked += 1;
      return answers[asked - 1]?.promise ?? 'one request too many';
    },
  });
  const unsubscribe = observer.subscribe(() => {});
  markOutdated(client, viewOf(), viewOf({ watchedSinceMs: 1 }));
  expect(asked).toBe(1);
  answers[0]?.resolve('before the change');
  await expect.poll(() => asked).toBe(2);
  answers[1]?.resolve('after it');
  await expect.poll(() => observer.getCurrentResult().data).toBe('after it');
  expect(asked).toBe(2);
  unsubscribe();
});

it('lets a slow refetch finish while the data keeps changing, then refetches once', async () => {
  const client = new QueryClient();
  const queryKey = ['cluster', 'prod', 'instances'];
  client.setQueryData(queryKey, 'initial');
  const responses = [Promise.withResolvers<string>(), Promise.withResolvers<string>()];
  let requests = 0;
  const queryFn = () => responses[requests++]?.promise ?? 'one request too many';
  const observer = new QueryObserver(client, { queryKey, queryFn, staleTime: Infinity });
  const unsubscribe = observer.subscribe(() => {});
  for (const ageMs of [1, 2, 3])
    markOutdated(client, viewOf({ rings: { instances: pollState(ageMs) } }), viewOf());
  expect(requests).toBe(1);
  responses[0]?.resolve('during the changes');
  await expect.poll(() => observer.getCurrentResult().data).toBe('during the changes');
  responses[1]?.resolve('after the changes');
  await expect.poll(() => observer.getCurrentResult().data).toBe('after the changes');
  expect(requests).toBe(2);
  unsubscribe();
});

it('repeats a failed update every 10 s until it succeeds', async () => {
  const client = new QueryClient();
  const queryKey = ['cluster', 'prod', 'statusHistory', null];
  client.setQueryData(queryKey, 'outage');
  const queryFn = vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(new Error('timeout'))
    .mockResolvedValue('recovery');
  const observer = new QueryObserver(client, { queryKey, queryFn, staleTime: Infinity, retry: false });
  onTestFinished(observer.subscribe(() => {}));
  await observer.refetch();
  const stepMs = NOW_MS - (NOW_MS % 10_000);
  const [before, after] = [viewOf({ observedAtMs: stepMs - 1 }), viewOf({ observedAtMs: stepMs })];
  markOutdated(client, before, before);
  expect(queryFn).toHaveBeenCalledTimes(1);
  markOutdated(client, before, after);
  await expect.poll(() => observer.getCurrentResult().data).toBe('recovery');
  markOutdated(client, before, after);
  expect(queryFn).toHaveBeenCalledTimes(2);
});

it('repeats a first request that did not reach Rollcall, once a view arrives again', async () => {
  const client = new QueryClient();
  const queryFn = vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(new ProxyFailure('unreachable', 'This page cannot reach Rollcall.'))
    .mockResolvedValue('charts');
  const observer = new QueryObserver(client, {
    queryKey: ['cluster', 'prod', 'usage-breakdown'],
    queryFn,
    retry: false,
  });
  onTestFinished(observer.subscribe(() => {}));
  await expect.poll(() => observer.getCurrentResult().status).toBe('error');
  markOutdated(client, viewOf({ observedAtMs: NOW_MS - 10_000 }), viewOf({ observedAtMs: NOW_MS }));
  await expect.poll(() => observer.getCurrentResult().data).toBe('charts');
});

it('invalidates instance lists when the instances of a member become unknown', () => {
  const viewWith = (instances: InstanceCounts) =>
    viewOf({ members: [online('node-1', undefined, { vitals: { ...vitals(), instances } })] });
  expect(
    outdated(viewWith({ ...NO_INSTANCES, running: 2 }), viewWith({ ...NO_INSTANCES, unknown: 2 })),
  ).toContain('instances node-1');
});

describe('a new view', () => {
  it('invalidates nothing if it is unchanged', () => {
    expect(outdated(viewOf(), viewOf())).toEqual([]);
  });

  it('invalidates the details of a member with new metrics', () => {
    const after = viewOf({ members: [online('node-1'), online('node-2', undefined, { vitals: vitals() })] });
    expect(outdated(viewOf(), after)).toEqual(['detail node-2', 'hardware node-2']);
    const later = { ...vitals(), stateAtMs: NOW_MS + 1 };
    expect(outdated(after, viewOf({ members: [online('node-2', undefined, { vitals: later })] }))).toEqual([
      'detail node-2',
    ]);
  });

  it('invalidates all instance lists after an instance poll', () => {
    expect(outdated(viewOf({ rings: { instances: pollState(1) } }), viewOf())).toEqual([
      'instances node-1',
      'instances node-2',
    ]);
  });

  it('invalidates data whose poll becomes denied or unsupported', () => {
    const turned = (status: 'refused' | 'unsupported') => ({ ...pollState(), status });
    const pending = { ...pollState(), status: 'pending' as const };
    expect(
      outdated(
        viewOf({ rings: { instances: pending } }),
        viewOf({ rings: { instances: turned('refused') } }),
      ),
    ).toEqual(['instances node-1', 'instances node-2']);
    expect(
      outdated(viewOf({ rings: { state: pending } }), viewOf({ rings: { state: turned('unsupported') } })),
    ).toEqual(['detail node-1', 'detail node-2']);
    expect(
      outdated(
        viewOf({ rings: { resources: pending } }),
        viewOf({ rings: { resources: turned('refused') } }),
      ),
    ).toEqual(['hardware node-1', 'hardware node-2']);
  });

  it('invalidates the details of a member whose version changed', () => {
    const upgraded = online('node-2');
    const after = viewOf({
      members: [online('node-1'), { ...upgraded, probe: { ...upgraded.probe, version: '6.2' } }],
    });
    expect(outdated(viewOf(), after)).toContain('detail node-2');
    expect(outdated(viewOf(), after)).not.toContain('detail node-1');
  });

  it('invalidates each series at its step boundaries', () => {
    const at = (observedAtMs: number) => viewOf({ observedAtMs });
    expect(outdated(at(25_001), at(29_999))).toEqual([]);
    expect(outdated(at(29_999), at(30_000))).toEqual(['series node-1 hour', 'series node-2 hour']);
  });

  it('invalidates all status histories after a change', () => {
    const change = {
      id: 1,
      atMs: 0,
      kind: 'status',
      member: 'node-1',
      before: null,
      after: null,
      note: null,
      sinceMs: null,
    } as const;
    expect(outdated(viewOf(), viewOf({}, [change]))).toEqual([
      'statusHistory node-1',
      'statusHistory node-2',
    ]);
  });

  it('invalidates all status histories when a probe or the member list has no data', () => {
    const statusHistory = ['statusHistory node-1', 'statusHistory node-2'];
    const pending = online('node-2', undefined, { probe: notProbed() });
    expect(outdated(viewOf(), viewOf({ members: [online('node-1'), pending] }))).toEqual(statusHistory);
    expect(outdated(viewOf(), viewOf({ parts: { members: ok(TOO_OLD_MS) } }))).toEqual(statusHistory);
    expect(outdated(viewOf(), viewOf({ watchedSinceMs: 1 }))).toEqual(statusHistory);
  });

  it('invalidates all status histories after a gap between views', () => {
    const gap = (ms: number) => outdated(viewOf({ observedAtMs: NOW_MS - ms }), viewOf());
    expect(gap(TOO_OLD_MS)).toContain('statusHistory node-1');
    expect(gap(STILL_FRESH_MS)).not.toContain('statusHistory node-1');
  });
});

it.each([
  [-1, true],
  [0, false],
])('compares a cached instance list with an unchanged view: %i ms newer', (offsetMs, isInvalidated) => {
  const client = new QueryClient();
  const view = viewOf();
  const poll = view.snapshot.rings.instances;
  const queryKey = ['cluster', 'prod', 'instances'];
  client.setQueryData(queryKey, {
    part: { ...poll, observedAtMs: (poll.observedAtMs ?? 0) + offsetMs },
    value: [],
  });
  markOutdated(client, view, view);
  expect(client.getQueryState(queryKey)?.isInvalidated).toBe(isInvalidated);
});

describe('resilience and maintenance', () => {
  function invalidates(topic: string, before: ClusterView, after: ClusterView): boolean | undefined {
    const client = new QueryClient();
    const queryKey = ['cluster', 'prod', topic, 'detail'];
    client.setQueryData(queryKey, {});
    markOutdated(client, before, after);
    return client.getQueryState(queryKey)?.isInvalidated;
  }

  it('refetches the prediction when the members change, and not for an unchanged view', () => {
    const grown = viewOf({ members: ['node-1', 'node-2', 'node-3'].map((name) => online(name)) });
    expect(invalidates('resilience', viewOf(), grown)).toBe(true);
    expect(invalidates('resilience', viewOf(), viewOf())).toBe(false);
  });
});

describe('a large cluster', () => {
  const START_MS = NOW_MS - (NOW_MS % 60_000);
  const KEYS = [
    'instances',
    'instances node-1',
    'instances node-2',
    'series node-1',
    'usage node-1',
    'outlook node-1',
    'resilience all',
    'resilience scenario node-1',
    'server node-1',
  ];
  type Scene = Parameters<typeof snapshotOf>[0] & {
    running?: number;
    events?: ClusterView['events'];
    everyMs?: number;
  };

  /** The view `ms` after the start, whose instances were just read. `running` counts those of node-2. */
  function viewAt(
    ms: number,
    { running = 300, events = [], everyMs = 15_000, ...differs }: Scene = {},
  ): ClusterView {
    const observedAtMs = START_MS + ms;
    const members = [300, running].map((count, index) => {
      const member = online(`node-${index + 1}`, undefined, {
        vitals: { ...vitals(), instances: { ...NO_INSTANCES, running: count, containers: 300 } },
      });
      return { ...member, probe: { ...member.probe, observedAtMs } };
    });
    const parts = { members: { ...ok(), observedAtMs } };
    const rings = { instances: { ...pollState(), observedAtMs, everyMs } };
    return { ...viewOf({ observedAtMs, members, parts, rings, ...differs }), events };
  }

  /** Returns the queries, all loaded at the start, that the step from `before` to `after` invalidates. */
  function reloaded(before: ClusterView, after: ClusterView): string[] {
    const client = new QueryClient();
    const keyOf = (name: string): string[] => ['cluster', 'prod', ...name.split(' ')];
    for (const name of KEYS) client.setQueryData(keyOf(name), { part: { observedAtMs: START_MS } });
    markOutdated(client, before, after);
    return KEYS.filter((name) => client.getQueryState(keyOf(name))?.isInvalidated);
  }

  it.each([
    [4000, []],
    [5000, ['instances']],
    [20_000, ['instances']],
    [30_000, KEYS.slice(0, 5)],
    [60_000, KEYS.slice(0, 8)],
  ])('collects routine changes: after %i ms', (ms, expected) => {
    expect(reloaded(viewAt(ms - 1000), viewAt(ms))).toEqual(expected);
  });

  it('reloads a list before it expires if the polls are frequent', () => {
    expect(reloaded(viewAt(3000, { everyMs: 2000 }), viewAt(4000, { everyMs: 2000 }))).toEqual(
      KEYS.slice(0, 3),
    );
  });

  it("reloads a member's list and the cluster's predictions at once if its counts change", () => {
    expect(reloaded(viewAt(0), viewAt(1000, { running: 299 }))).toEqual([
      'instances node-2',
      ...KEYS.slice(6, 8),
    ]);
  });

  it("reloads a member's list at once after its event, such as a restart", () => {
    const event = {
      id: 1,
      atMs: START_MS - 1000,
      action: 'instance-restarted',
      source: '/1.0/instances/db',
      subject: 'db',
      project: 'default',
      location: 'node-2',
      requestor: null,
    };
    expect(reloaded(viewAt(0, { events: [event] }), viewAt(1000, { events: [event] }))).toEqual([
      'instances node-2',
    ]);
  });

  it('reloads the predictions at once after a recorded change, such as an evacuation', () => {
    const change = { atMs: START_MS, member: 'node-1', before: 'Online', after: 'Evacuated' };
    const changes = [{ ...change, id: 1, kind: 'status' as const, note: null, sinceMs: null }];
    expect(reloaded(viewAt(0), { ...viewAt(1000), changes })).toEqual(
      expect.arrayContaining(KEYS.slice(5, 8)),
    );
  });

  it('reloads all lists at once if an instance fails', () => {
    const since = { atMs: START_MS, witnessed: true };
    const after = viewAt(1000, {
      instanceProblems: [
        { project: 'default', name: 'db', member: 'node-2', kind: 'stopped', since, watched: false },
      ],
    });
    expect(reloaded(viewAt(0), after)).toEqual([...KEYS.slice(0, 3), ...KEYS.slice(5, 8)]);
  });

  it.each([
    ['degraded', ['instances', 'instances node-2', 'resilience all', 'resilience scenario node-1']],
    ['notice', []],
  ] as const)('follows every change that an open problem concerns, by its level: %s', (level, expected) => {
    const subject = { kind: 'instance', project: 'default', name: 'db', member: 'node-2' } as const;
    const since = { atMs: START_MS, witnessed: true };
    const problems = [{ ...identify('oom-kills', { subject, level }), since, seenAtMs: START_MS }];
    expect(reloaded(viewAt(0, { problems }), viewAt(1000, { problems }))).toEqual(expected);
  });
});

it('refetches the status history when an incident opens', () => {
  const before = viewOf();
  const incident = {
    id: 'a',
    cluster: 'prod',
    title: '',
    severity: 'unknown',
    currentSeverity: 'unknown',
    startedAtMs: NOW_MS,
    endedAtMs: null,
    acknowledgment: null,
  } as const;
  const after = { ...before, snapshot: { ...before.snapshot, incident } };
  expect(outdated(before, after)).toContain('statusHistory node-1');
  expect(outdated(after, after)).not.toContain('statusHistory node-1');
});
