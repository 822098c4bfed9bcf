import { beforeEach, describe, expect, it } from 'vitest';
import { MAX_CHANGES } from '#core/domain/activity/limits.ts';
import { applyDelta } from '#core/domain/delta.ts';
import {
  POLL_INTERVAL_MS,
  NOW_MS,
  TOO_OLD_MS,
  offline,
  online,
  pendingPart,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { type ClusterViews, type RestoredViewState, createClusterViews } from './cluster-views.ts';
import { shiftTimestamps } from './shift-timestamps.ts';

const cluster = (key: string): ClusterSnapshot['cluster'] => ({ ...snapshotOf().cluster, key, name: key });
const well = (key = 'prod'): ClusterSnapshot => snapshotOf({ cluster: cluster(key) });
const described = (description: string, key = 'prod'): ClusterSnapshot =>
  snapshotOf({ cluster: cluster(key), members: [online('node-1', undefined, { description })] });

const viewsFrom = (...first: readonly ClusterSnapshot[]): ClusterViews => {
  const made = createClusterViews();
  for (const snapshot of first) made.add(snapshot);
  return made;
};

let views: ClusterViews;
beforeEach(() => {
  views = viewsFrom(described('', 'prod'), described('', 'test'));
});
const viewOf = (key: string): ClusterView => views.view(key);

describe('the view of a cluster', () => {
  it('exists only for added clusters', () => {
    expect(() => views.view('other')).toThrow('other');
    expect(() => views.publish(well('other'))).toThrow('other');
  });

  it('shows the latest snapshot with a sequence number', () => {
    expect(viewOf('prod').seq).toBe(0);
    const snapshot = described('a');
    views.publish(snapshot);
    expect(viewOf('prod')).toMatchObject({ seq: 1, snapshot });
    views.publish(snapshot);
    expect(viewOf('prod').seq).toBe(2);
    expect(viewOf('test').seq).toBe(0);
  });
});

it('counts the clusters and members that were published last, until they are removed', () => {
  const counts = () => [views.countClusters(), views.countMembers()];
  views.publish(well('prod'));
  views.publish(well('test'));
  expect(counts()).toEqual([2, 6]);
  views.publish(described('', 'prod'));
  expect(counts()).toEqual([2, 4]);
  views.remove('test');
  expect(counts()).toEqual([1, 1]);
});

describe('a cluster added at runtime', () => {
  it('is announced when removed', () => {
    const removed: string[] = [];
    views.listen(
      () => {},
      (key) => void removed.push(key),
    );
    views.add(well('lab'));
    views.remove('lab');
    expect(removed).toEqual(['lab']);
  });

  it('continues the sequence of an earlier cluster with its name', () => {
    views.publish(described('a'));
    views.remove('prod');
    views.add(described('b'));
    expect(viewOf('prod')).toMatchObject({ seq: 2, changes: [] });
  });

  it('restores its stored state and continues events from it', () => {
    const event = {
      atMs: NOW_MS,
      action: 'instance-started',
      source: '/1.0/instances/web',
      subject: 'web',
      project: null,
      location: 'node-1',
      requestor: null,
    };
    views.add(well('lab'), { changes: [], events: [{ ...event, id: 7 }], judged: null });
    views.publish(well('lab'), [event]);
    expect(viewOf('lab').events.map((each) => each.id)).toEqual([8, 7]);
  });
});

describe('changes', () => {
  it('are listed newest first, with IDs that increase across clusters', () => {
    views.publish(described('a', 'prod'));
    views.publish(described('b', 'test'));
    views.publish(described('c', 'prod'));
    expect(viewOf('prod').changes.map(({ id, before, after }) => [id, before, after])).toEqual([
      [3, 'a', 'c'],
      [1, '', 'a'],
    ]);
    expect(viewOf('test').changes.map(({ id }) => id)).toEqual([2]);
  });

  it('are empty when nothing changed', () => {
    views.publish(described(''));
    expect(viewOf('prod').changes).toEqual([]);
  });

  it('are kept up to a limit', () => {
    for (let index = 1; index <= MAX_CHANGES + 50; index++) views.publish(described(`${index}`));
    const { changes } = viewOf('prod');
    expect(changes).toHaveLength(MAX_CHANGES);
    expect(changes[0]).toMatchObject({ id: MAX_CHANGES + 50, after: `${MAX_CHANGES + 50}` });
  });
});

describe('flapping detection', () => {
  const names = Array.from({ length: 60 }, (_, index) => `node-${index}`);
  const at = (beat: number, away: boolean): ClusterSnapshot =>
    shiftTimestamps(
      snapshotOf({
        members: [online('steady'), ...names.map((name) => (away ? offline(name, 0) : online(name)))],
      }),
      beat * POLL_INTERVAL_MS,
      Infinity,
    );
  const flap = (on: ClusterViews, times: number, from = 0): void => {
    for (let beat = 1; beat <= 2 * times; beat++) on.publish(at(from + beat, beat % 2 === 1));
  };

  it('names all flapping members, even beyond the recent changes', () => {
    const one = viewsFrom(at(0, false));
    flap(one, 2);
    expect(one.view('prod').flapping).toEqual([]);
    flap(one, 3, 4);
    expect(one.view('prod').changes).toHaveLength(MAX_CHANGES);
    const flapping = one.view('prod').flapping ?? [];
    expect(flapping.map(({ member }) => member)).toEqual(names.toSorted());
    expect(flapping[0]).toMatchObject({ times: 5, atLeast: false });
  });

  it('keeps the exact count across a restart', () => {
    const before = viewsFrom(at(0, false));
    flap(before, 5);
    const { snapshot, changes, events } = before.view('prod');
    const after = createClusterViews(10_000);
    after.add(snapshot, { changes, events, judged: null });
    expect(after.view('prod').flapping).toEqual([]);
    flap(after, 3, 10);
    const flapping = after.view('prod').flapping ?? [];
    expect(new Set(flapping.map(({ member }) => member))).toEqual(new Set(names));
    for (const each of flapping) expect(each).toMatchObject({ times: 8, atLeast: false });
  });
});

describe('listeners', () => {
  it('receive each view and its delta until they unsubscribe', () => {
    const heard: { key: string; view: ClusterView; delta: Delta }[] = [];
    const stop = views.listen((key, view, delta) => heard.push({ key, view, delta }));
    let held = viewOf('test');
    views.publish(described('a', 'test'));
    views.publish(snapshotOf({ cluster: cluster('test'), members: threeHealthy() }));
    stop();
    views.publish(described('later', 'test'));
    expect(heard.map(({ key, view }) => [key, view.seq])).toEqual([
      ['test', 1],
      ['test', 2],
    ]);
    for (const { delta, view } of heard) {
      held = applyDelta(held, delta) ?? held;
      expect(held).toEqual(view);
    }
  });

  it('can unsubscribe during a notification', () => {
    const heard: string[] = [];
    const stop = views.listen(() => {
      heard.push('first');
      stop();
    });
    views.listen(() => heard.push('second'));
    views.publish(described('a'));
    views.publish(described('b'));
    expect(heard).toEqual(['first', 'second', 'second']);
  });
});

describe('a restored cluster', () => {
  it('resumes from the given state and last verdict', () => {
    const waiting = snapshotOf({
      cluster: cluster('prod'),
      parts: { members: { ...pendingPart, observedAtMs: NOW_MS - TOO_OLD_MS } },
    });
    const change = {
      id: 41,
      atMs: 1,
      kind: 'leader',
      member: 'a',
      before: 'b',
      after: 'a',
      note: null,
    } as const;
    const remembered: RestoredViewState = {
      changes: [{ ...change, sinceMs: null }],
      events: [],
      judged: { atMs: NOW_MS - TOO_OLD_MS, level: 'critical', sentence: 'Quorum is lost.' },
    };
    const one = createClusterViews(41);
    one.add(waiting, remembered);
    one.publish(waiting);
    expect(one.view('prod').changes.map(({ id }) => id)).toEqual([41]);
    one.publish(well('prod'));
    expect(one.view('prod').changes).toMatchObject([
      { id: 42, kind: 'verdict', before: 'critical', after: 'ok', sinceMs: NOW_MS - TOO_OLD_MS },
      { id: 41 },
    ]);
  });
});

it("adjusts a problem's start time after a clock change", () => {
  const isWrong = {
    cluster: cluster('prod'),
    members: [online('node-1', ['database']), ...threeHealthy().slice(1)],
  };
  views.publish(snapshotOf({ cluster: cluster('prod') }));
  const [wentMs, setByMs] = [NOW_MS + POLL_INTERVAL_MS, 3_600_000];
  views.publish(snapshotOf({ ...isWrong, observedAtMs: wentMs }));
  expect(viewOf('prod').snapshot.problems).toMatchObject([
    { code: 'no-leader', since: { atMs: wentMs, witnessed: true } },
  ]);
  views.redate(shiftTimestamps(viewOf('prod').snapshot, -setByMs, wentMs - setByMs));
  views.publish(snapshotOf({ ...isWrong, observedAtMs: wentMs + POLL_INTERVAL_MS - setByMs }));
  expect(viewOf('prod').snapshot.problems).toMatchObject([
    { code: 'no-leader', since: { atMs: wentMs - setByMs } },
  ]);
});

describe('a cluster polled by another proxy', () => {
  const heard: { delta: Delta; leads: boolean }[] = [];
  beforeEach(() => {
    heard.length = 0;
    views.listen((_key, _view, delta, leads) => void heard.push({ delta, leads }));
  });
  /** Returns another proxy's view after these snapshots. */
  const told = (...descriptions: readonly string[]): ClusterView => {
    const others = viewsFrom(described(''));
    for (const description of descriptions) others.publish(described(description));
    return others.view('prod');
  };

  it("mirrors that proxy's view, using deltas where they apply", () => {
    views.show(told('a'));
    const before = viewOf('prod');
    views.show(told('a', 'b'));
    const [, last] = heard;
    expect(last?.delta && applyDelta(before, last.delta)).toEqual(viewOf('prod'));
    expect(viewOf('prod')).toEqual({ ...told('a', 'b'), seq: 2 });
  });

  it('is published in full when the previous view does not match', () => {
    views.show(told('a'));
    views.show({ ...told('b'), changes: [] });
    expect(heard.map(({ leads }) => leads)).toEqual([true, false]);
  });

  it('resumes from history and shows the shared view until it has a member list', () => {
    views.show(told('a', 'b'));
    const shown = viewOf('prod');
    const recorded = { changes: told('a').changes, events: [], judged: null };
    const { members } = described('a').parts;
    const known = {
      ...described('a'),
      parts: { ...described('a').parts, members: { ...members, status: 'pending' as const } },
    };
    views.resume(known satisfies ClusterSnapshot, recorded);
    views.publish(known);
    expect([viewOf('prod'), heard.length]).toEqual([shown, 1]);
    const { delta } = views.publish(described('b'));
    // The change was already displayed but is only recorded now.
    expect(delta.changes).toMatchObject([{ kind: 'description', before: 'a', after: 'b' }]);
    expect(heard.at(-1)?.leads).toBe(false);
    const ids = viewOf('prod').changes.map(({ id }) => id);
    expect(ids).toEqual([3, 1]);
  });
});

it('records no reboot when a clock jump moves the boot time', () => {
  const host = { pid: 1, kernel: '6.8', bootAtMs: NOW_MS - 60_000 };
  const before = snapshotOf({ members: [online('node-1', undefined, { host })] });
  const moved = shiftTimestamps(before, 3_600_000, NOW_MS + 3_600_000);
  const jumped = viewsFrom(before);
  jumped.redate(moved);
  expect(moved.members[0]?.host?.bootAtMs).not.toBe(host.bootAtMs);
  expect(jumped.publish(moved).view.changes.map(({ kind }) => kind)).not.toContain('reboot');
});
