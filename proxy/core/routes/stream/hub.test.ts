import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { USER } from '#core/domain/access/audience.ts';
import {
  NOW_MS,
  member,
  memberRow,
  offline,
  online,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters, type TestClusters } from '#testing/clusters.ts';
import { type ReceivedSseEvent, parseEvents, viewAfter } from '#testing/sse.ts';
import { type Hub, createHub } from './hub.ts';

const BEAT_MS = 2000;
const RUN = 'run-1';

/** A response that applies backpressure while `full` is true. */
class FakeSink extends EventEmitter {
  full = false;
  ended = false;
  destroyed = false;
  readonly #chunks: Buffer[] = [];

  write(frame: Buffer): boolean {
    this.#chunks.push(frame);
    return !this.full;
  }
  end(): void {
    this.ended = true;
    this.emit('close');
  }
  destroy(): void {
    this.destroyed = true;
  }
  drain(): void {
    this.full = false;
    this.emit('drain');
  }
  events(): ReceivedSseEvent[] {
    return parseEvents(Buffer.concat(this.#chunks).toString());
  }
  /** Names of the events since the last call. */
  news(): string[] {
    const names = this.events().map(({ event }) => event);
    return names.splice(this.#told, (this.#told = names.length));
  }
  #told = 0;
}

const cluster = (key: string): ClusterSnapshot['cluster'] => ({ ...snapshotOf().cluster, key, name: key });
const scene = (key: string, members = memberRow(3, (name) => online(name))): ClusterSnapshot =>
  snapshotOf({ cluster: cluster(key), members });

let clusters: TestClusters;
let hub: Hub;
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  clusters = createTestClusters([scene('prod'), scene('lab')]);
  hub = createHub({
    audience: USER,
    clusters,
    run: RUN,
    version: '1.2.3',
    build: 'b1',
    beatMs: BEAT_MS,
    now: Date.now,
  });
});
afterEach(() => {
  hub.close();
  vi.useRealTimers();
});

function join(keys: string[] = ['prod'], lastEventId?: string): FakeSink {
  const sink = new FakeSink();
  hub.join(sink, { keys, visibleClusters: 'all', lastEventId });
  return sink;
}
const publish = (key = 'prod', members = memberRow(3, (name) => online(name))): void => {
  clusters.publish({ ...scene(key, members), observedAtMs: Date.now() });
};

describe('a polling client', () => {
  const ask = (lastEventId?: string): ReceivedSseEvent[] =>
    parseEvents(hub.framesNow({ keys: ['prod'], visibleClusters: 'all', lastEventId }).toString());

  it('receives the full view, then only deltas', () => {
    const first = ask();
    expect(first.map(({ event }) => event)).toEqual(['hello', 'clusters', 'view']);
    const lastId = first.at(-1)?.id ?? undefined;
    expect(ask(lastId).map(({ event }) => event)).toEqual(['hello', 'clusters']);
    publish('prod', [offline('node-1')]);
    const then = ask(lastId);
    expect(then.map(({ event }) => event)).toEqual(['hello', 'clusters', 'delta']);
    expect(viewAfter([...first, ...then], 'prod')).toEqual(clusters.view('prod'));
    expect(hub.readers()).toBe(0);
  });
});

describe('a reader', () => {
  it('receives hello, the cluster list and the view once each', () => {
    const sink = join();
    expect(sink.events()).toMatchObject([
      { event: 'hello', id: null, data: { nowMs: NOW_MS, version: '1.2.3', build: 'b1', beatMs: BEAT_MS } },
      { event: 'clusters', data: { clusters: [{ key: 'prod' }, { key: 'lab' }] } },
      { event: 'view', id: `${RUN}/prod/0`, data: { cluster: 'prod' } },
    ]);
    expect(viewAfter(sink.events(), 'prod')).toEqual(clusters.view('prod'));
    sink.news();
    vi.advanceTimersByTime(BEAT_MS * 3);
    expect(sink.news()).toEqual(['beat', 'beat', 'beat']);
  });

  it('receives the assessment with the view, and again only when it changes', () => {
    const sink = join();
    const broken = [online('node-1', ['database-leader']), offline('node-2'), online('node-3')];
    for (const members of [threeHealthy(), threeHealthy(), broken]) publish('prod', members);
    const [view, ...deltas] = sink.events().filter(({ event }) => event === 'view' || event === 'delta');
    expect(view?.data).toHaveProperty('assessment.briefing');
    expect(deltas[0]?.data).toHaveProperty('assessment.verdict.level', 'ok');
    expect(deltas[1]?.data).not.toHaveProperty('assessment');
    expect(deltas[2]?.data).toHaveProperty('assessment.briefing.0.members', ['node-2']);
  });

  it('has the current view after each delta', () => {
    const sink = join();
    const rows = [
      memberRow(3, (name, number) => (number === 2 ? offline(name) : online(name))),
      memberRow(4, (name) => online(name)),
      memberRow(4, (name) => online(name)).toReversed(),
      [member('node-9'), ...memberRow(2, (name) => online(name))],
      [],
      memberRow(1, (name) => online(name, [], { description: 'line one\nline two\r\n\r\ndata: x' })),
    ];
    for (const members of rows) {
      vi.advanceTimersByTime(700);
      publish('prod', members);
      expect(viewAfter(sink.events(), 'prod')).toEqual(clusters.view('prod'));
    }
    const names = sink.events().map(({ event }) => event);
    expect(names.filter((name) => name === 'view')).toHaveLength(1);
    expect(names.filter((name) => name === 'delta')).toHaveLength(rows.length);
  });

  it('is disconnected when its cluster is removed, and others get the new list', () => {
    const [prod, lab] = [join(['prod']), join(['lab'])];
    lab.news();
    clusters.remove('prod');
    expect([prod.ended, lab.ended]).toEqual([true, false]);
    vi.advanceTimersByTime(1000);
    expect(lab.news()).toEqual(['clusters']);
    expect(lab.events().at(-1)).toMatchObject({ data: { clusters: [{ key: 'lab' }] } });
  });

  it('receives deltas of its own clusters, and the full cluster list', () => {
    const [prod, both, none] = [join(['prod']), join(['prod', 'lab', 'prod']), join([])];
    for (const sink of [prod, both, none]) sink.news();
    publish('lab');
    expect([prod.news(), both.news(), none.news()]).toEqual([[], ['delta'], []]);
    vi.advanceTimersByTime(1000);
    expect([prod.news(), both.news(), none.news()]).toEqual([['clusters'], ['clusters'], ['clusters']]);
    expect(viewAfter(both.events(), 'lab')).toEqual(clusters.view('lab'));
  });

  it('receives one cluster list for a burst of snapshots', () => {
    const sink = join([]);
    sink.news();
    for (let round = 0; round < 10; round += 1) publish();
    vi.advanceTimersByTime(1000);
    expect(sink.news()).toEqual(['clusters']);
  });

  it('receives the send time, not the snapshot time', () => {
    join();
    vi.advanceTimersByTime(BEAT_MS * 10);
    const late = join();
    expect(late.events()).toMatchObject([{}, {}, { event: 'view', data: { nowMs: Date.now() } }]);
  });

  it('is removed when it disconnects', () => {
    const sink = join();
    expect(hub.readers()).toBe(1);
    sink.emit('close');
    expect(hub.readers()).toBe(0);
    sink.news();
    publish();
    vi.advanceTimersByTime(BEAT_MS);
    expect(sink.news()).toEqual([]);
  });
});

describe('a reconnecting reader', () => {
  const steps = (count: number): void => {
    for (let step = 0; step < count; step += 1) {
      publish(
        'prod',
        memberRow(3, (name) => online(name, [], { description: `step ${step}` })),
      );
    }
  };

  it('receives exactly the deltas it missed', () => {
    steps(2);
    const before = join();
    steps(5);
    const [held, missed] = [viewAfter(before.events().slice(0, 3), 'prod'), before.events().slice(3)];
    const back = join(['prod'], `${RUN}/prod/2`);
    expect(back.events().map(({ event, id }) => [event, id])).toEqual([
      ['hello', null],
      ['clusters', null],
      ...[3, 4, 5, 6, 7].map((seq) => ['delta', `${RUN}/prod/${seq}`]),
    ]);
    expect(back.events().slice(2)).toEqual(missed);
    expect(viewAfter(back.events(), 'prod', held)).toEqual(clusters.view('prod'));
  });

  it('receives no view if it missed nothing', () => {
    steps(3);
    expect(join(['prod'], `${RUN}/prod/3`).news()).toEqual(['hello', 'clusters']);
  });

  it('receives up to 60 missed deltas, and the full view beyond that', () => {
    join(['prod']);
    steps(70);
    const names = (seq: number): string[] => join(['prod'], `${RUN}/prod/${seq}`).news().slice(2);
    expect(names(10)).toEqual(Array(60).fill('delta'));
    expect(names(9)).toEqual(['view']);
  });

  it('receives the full view of a cluster that had no readers', () => {
    join([]);
    steps(3);
    expect(join(['prod'], `${RUN}/prod/2`).news()).toEqual(['hello', 'clusters', 'view']);
  });

  it('receives the full view after a period without readers, then deltas again', () => {
    hub.framesNow({ keys: ['prod'], visibleClusters: 'all', lastEventId: undefined });
    vi.advanceTimersByTime(BEAT_MS * 61);
    steps(3);
    expect(join(['prod'], `${RUN}/prod/2`).news()).toEqual(['hello', 'clusters', 'view']);
    steps(2);
    expect(join(['prod'], `${RUN}/prod/3`).news()).toEqual(['hello', 'clusters', 'delta', 'delta']);
  });

  it.each([
    ['another run', 'run-2/prod/2'],
    ['another cluster', `${RUN}/lab/0`],
    ['no such cluster', `${RUN}/nope/2`],
    ['the future', `${RUN}/prod/99`],
    ['garbage', 'garbage'],
    ['nothing', ''],
    ['a line break', `${RUN}/prod/2\r\ndata: x`],
  ])('receives the full view for an unusable Last-Event-ID: %s', (_what, lastEventId) => {
    steps(3);
    const sink = join(['prod'], lastEventId);
    expect(sink.news()).toEqual(['hello', 'clusters', 'view']);
    expect(viewAfter(sink.events(), 'prod')).toEqual(clusters.view('prod'));
  });

  it('receives full views if it reads several clusters', () => {
    steps(3);
    expect(join(['prod', 'lab'], `${RUN}/prod/2`).news()).toEqual(['hello', 'clusters', 'view', 'view']);
  });
});

describe('a slow reader', () => {
  it('receives nothing until it drains, then the latest view once', () => {
    const sink = join();
    sink.full = true;
    publish();
    sink.news();
    for (let round = 0; round < 20; round += 1) publish();
    vi.advanceTimersByTime(BEAT_MS * 5);
    expect(sink.news()).toEqual([]);
    sink.drain();
    expect(sink.news()).toEqual(['view', 'clusters']);
    expect(viewAfter(sink.events(), 'prod')).toEqual(clusters.view('prod'));
    publish();
    expect(sink.news()).toEqual(['delta']);
  });

  it('receives nothing after draining if it missed nothing', () => {
    const sink = join();
    sink.full = true;
    publish();
    sink.news();
    sink.drain();
    expect(sink.news()).toEqual([]);
  });

  it("receives each cluster's view in turn if every view fills its socket", () => {
    const sink = new FakeSink();
    sink.full = true;
    hub.join(sink, { keys: ['prod', 'lab'], visibleClusters: 'all', lastEventId: undefined });
    const drainOnce = (): string[] => {
      sink.emit('drain');
      return sink.news();
    };
    expect(sink.news()).toEqual(['hello']);
    expect([drainOnce(), drainOnce(), drainOnce(), drainOnce()]).toEqual([
      ['clusters'],
      ['view'],
      ['view'],
      [],
    ]);
    publish('prod');
    publish('prod');
    publish('lab');
    expect(sink.news()).toEqual(['delta']);
    expect([drainOnce(), drainOnce(), drainOnce()]).toEqual([['view'], ['view'], []]);
    expect(viewAfter(sink.events(), 'prod')).toEqual(clusters.view('prod'));
    expect(viewAfter(sink.events(), 'lab')).toEqual(clusters.view('lab'));
  });

  it('is destroyed and removed after a minute without draining', () => {
    const [stuck, slow] = [join(), join()];
    stuck.full = true;
    slow.full = true;
    publish();
    vi.advanceTimersByTime(59_000);
    slow.drain();
    vi.advanceTimersByTime(4000);
    expect([stuck.destroyed, slow.destroyed]).toEqual([true, false]);
    expect(hub.readers()).toBe(1);
  });
});

it('ends all streams on close, without waiting for blocked readers', () => {
  const [quick, stuck] = [join(), join()];
  stuck.full = true;
  publish();
  hub.close();
  expect([quick.ended, quick.destroyed]).toEqual([true, false]);
  expect(stuck.destroyed).toBe(true);
  expect(hub.readers()).toBe(0);
  expect(vi.getTimerCount()).toBe(0);
});
