// Tests history failures: a full or read-only disk and a frozen proxy. The dashboard must stay live
// throughout.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import { ChangesResponse } from '#core/wire/history.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { startSim, type Sim } from '#sim/sim.ts';
import { eventually } from '../contract/eventually.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { runProxy } from '../proxy-process.ts';
import { followCluster, type LiveView } from './live-view.ts';
import { startRestartableProxy, type RestartableProxy } from './restartable-proxy.ts';
import { mountSmallDisk, type SmallDisk, whyNoSmallDisk } from './small-disk.ts';

const KEY = 'prod';
const BEAT_MS = 500;

const noDisk = await whyNoSmallDisk();

describe('history recording', () => {
  const undo: (() => Promise<unknown>)[] = [];
  let sim: Sim;
  let cwd = '';
  let number = 0;

  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'rollcall-record-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    sim = await startSim({ members: 3, speed: 20, instances: 0 });
    undo.push(() => sim.close());
    const clusters = new Map([[KEY, sim]]);
    await writeConfig(cwd, cwd, { clusters, beatMs: BEAT_MS, certificate: 'restricted' });
  });
  afterEach(async () => {
    for (const step of undo.splice(0).toReversed()) await step();
  });

  const watchFrom = async (dataDir: string): Promise<RestartableProxy> => {
    const watch = await startRestartableProxy({ key: KEY, cwd, dataDir });
    undo.push(() => watch.kill());
    return watch;
  };
  const follow = async (watch: RestartableProxy): Promise<LiveView> => {
    const live = await followCluster(watch.url, KEY);
    undo.push(() => live.close());
    return live;
  };
  const smallDisk = async (): Promise<SmallDisk> => {
    const disk = await mountSmallDisk();
    undo.push(() => disk.close());
    return disk;
  };
  /** Sets a unique description on a member and waits until the live state shows it. */
  const change = async (watch: RestartableProxy): Promise<string> => {
    const [name = ''] = (await sim.control.members()).map((each) => each.name);
    number += 1;
    const description = `v${number}`;
    await sim.control.setDescription(name, description);
    await eventually(async () => {
      const { snapshot } = await watch.cluster();
      expect(snapshot.members[0]?.description).toBe(description);
    });
    return description;
  };
  const recording = async (watch: RestartableProxy) => (await watch.cluster()).snapshot.recording;
  /** Changes the cluster repeatedly until recording reaches this state. */
  const changeUntil = async (watch: RestartableProxy, state: 'recording' | 'failing') => {
    const values: string[] = [];
    await eventually(async () => {
      values.push(await change(watch));
      expect((await recording(watch)).state).toBe(state);
    });
    return values;
  };
  const descriptions = async (watch: RestartableProxy): Promise<RecordedChange[]> => {
    const { changes } = ChangesResponse.parse(await watch.ask('/changes?kind=description&limit=1000'));
    return changes.toReversed();
  };
  const statusHistory = async (watch: RestartableProxy): Promise<StatusHistory> =>
    StatusHistory.parse(await watch.ask('/trails'));
  const gapsOf = async (watch: RestartableProxy, cause: DataGap['cause']): Promise<DataGap[]> =>
    (await statusHistory(watch)).blind.filter((spot) => spot.cause === cause);

  describe('on a dedicated disk', () => {
    if (noDisk !== undefined) {
      it.skip(`not here: ${noDisk}`);
      return;
    }
    it('reports a full disk and resumes when space is available', async () => {
      const disk = await smallDisk();
      const watch = await watchFrom(disk.path);
      const live = await follow(watch);
      await changeUntil(watch, 'recording');
      const first = await change(watch);
      await eventually(async () => {
        expect((await descriptions(watch)).at(-1)?.after).toBe(first);
      });

      const fullAtMs = Date.now();
      await disk.fill();
      await changeUntil(watch, 'failing');
      const failing = await recording(watch);
      expect(failing.reason).toMatch(/disk.*full|full.*disk|no space/i);
      expect(failing.sinceMs).toBeGreaterThanOrEqual(fullAtMs - BEAT_MS);
      // The live state still updates, including for open streams.
      const meanwhile = await change(watch);
      const { view: streamed } = await live.until(
        ({ view }) => view.snapshot.members[0]?.description === meanwhile,
        { what: 'the change in the stream' },
      );
      expect(streamed.snapshot.recording.state).toBe('failing');
      const { status } = await fetch(`${watch.url}/healthz`);
      expect(status).toBe(200);

      await disk.free();
      await changeUntil(watch, 'recording');
      await eventually(() =>
        expect(live.latest().view.snapshot.recording).toMatchObject({ state: 'recording', reason: null }),
      );
      const last = await change(watch);
      await eventually(async () => {
        expect((await descriptions(watch)).at(-1)?.after).toBe(last);
      });

      // Every live change is either recorded once or covered by a data gap.
      const recorded = await descriptions(watch);
      const gaps = await gapsOf(watch, 'not-recorded');
      const shown = new Map(
        live.since(0).flatMap(({ view }) => view.changes.map((each) => [each.id, each] as const)),
      );
      const missing = [...shown.values()].filter(
        (each) =>
          each.kind === 'description' &&
          recorded.filter(({ id }) => id === each.id).length !== 1 &&
          !gaps.some(({ fromMs, toMs }) => fromMs <= each.atMs && each.atMs <= (toMs ?? Infinity)),
      );
      expect(missing).toEqual([]);
      // Each recorded change continues from the previous one, even across the gap.
      const values = recorded.map(({ after }) => after);
      expect(recorded.map(({ before }) => before).slice(1)).toEqual(values.slice(0, -1));
      expect(watch.output()).toMatch(/record/i);
    });

    it('starts on a read-only disk and records once it is writable', async () => {
      const disk = await smallDisk();
      const watch = await watchFrom(disk.path);
      await changeUntil(watch, 'recording');
      const before = await change(watch);
      await eventually(async () => {
        expect((await descriptions(watch)).at(-1)?.after).toBe(before);
      });
      await watch.kill();
      await disk.setReadOnly(true);

      await watch.start();
      await changeUntil(watch, 'failing');
      const { reason } = await recording(watch);
      expect(reason).toMatch(/read.?only/i);

      await disk.setReadOnly(false);
      await changeUntil(watch, 'recording');
      const after = await change(watch);
      await eventually(async () => {
        const recorded = await descriptions(watch);
        expect(recorded.at(-1)?.after).toBe(after);
        expect(recorded.map((each) => each.after)).toContain(before);
      });
      const dataGaps = await statusHistory(watch);
      expect(dataGaps.blind.map(({ cause }) => cause)).toContain('not-running');
    });
  });

  it('records a proxy hang as a data gap and detects missed changes', async () => {
    const watch = await watchFrom(join(cwd, 'data'));
    await changeUntil(watch, 'recording');
    const follower = (await sim.control.members()).find(({ leader }) => !leader)?.name ?? '';
    // Ensures a recent heartbeat.
    const before = await change(watch);
    const knownAtMs = await eventually(async () => {
      const last = (await descriptions(watch)).at(-1);
      expect(last?.after).toBe(before);
      return last?.atMs ?? Number.NaN;
    });
    watch.freeze();
    const frozenAtMs = Date.now();
    await sim.control.kill(follower);
    const offlineAtMs = await eventually(async () => {
      const view = (await sim.control.members()).find(({ name }) => name === follower);
      expect(view?.status).toBe('Offline');
      // Longer than any request may take, so that the hang cannot be mistaken for a slow response.
      expect(Date.now() - frozenAtMs).toBeGreaterThan(13_000);
      return Date.now();
    });
    watch.thaw();
    const thawedAtMs = Date.now();
    await eventually(async () => {
      const { parts, members } = (await watch.cluster()).snapshot;
      expect(parts.members.status).toBe('ok');
      expect(members.find(({ server_name }) => server_name === follower)?.status).toBe('Offline');
    });
    const atMs = Math.round((frozenAtMs + thawedAtMs) / 2);
    const found = await eventually(async () => {
      const asleep = (await gapsOf(watch, 'asleep')).find(
        ({ fromMs, toMs }) => fromMs <= atMs && atMs <= (toMs ?? Infinity),
      );
      expect(asleep?.toMs).toEqual(expect.any(Number));
      const { changes } = ChangesResponse.parse(await watch.ask('/changes?kind=status'));
      expect(changes).toHaveLength(1);
      return { asleep, change: changes[0] };
    });
    // The gap spans from the last observation to the next poll.
    expect(found.asleep?.fromMs).toBeGreaterThanOrEqual(knownAtMs);
    expect(found.asleep?.fromMs).toBeLessThanOrEqual(frozenAtMs);
    expect(found.asleep?.toMs).toBeGreaterThanOrEqual(thawedAtMs - 100);
    expect(found.asleep?.toMs).toBeLessThanOrEqual(found.change?.atMs ?? 0);
    expect(found.change).toMatchObject({ member: follower, before: 'Online', after: 'Offline' });
    expect(found.change?.sinceMs).toBeLessThanOrEqual(offlineAtMs);
    // A query inside the gap returns the last known state.
    const then = ClusterResponse.parse(
      await watch.ask(`?at=${encodeURIComponent(new Date(atMs).toISOString())}`),
    );
    expect(then.moment).toMatchObject({ state: 'blind', blind: { cause: 'asleep' } });
    expect(then.snapshot.members.map(({ status }) => status)).toEqual(['Online', 'Online', 'Online']);
  });

  it.each([
    { way: 'back', offMs: -600_000, reported: { state: 'failing', isHeld: true } },
    { way: 'forward', offMs: 600_000, reported: { state: 'recording' } },
  ])(
    'continues without duplicates when the clock is set $way by ten minutes',
    async ({ offMs, reported }) => {
      const clock = join(cwd, 'clock');
      const dataDir = join(cwd, 'data');
      const env = {
        NODE_OPTIONS: `--import ${join(import.meta.dirname, 'wrong-clock.ts')}`,
        ROLLCALL_TEST_CLOCK: clock,
      };
      const watch = await startRestartableProxy({ key: KEY, cwd, dataDir, env });
      undo.push(() => watch.kill());
      await changeUntil(watch, 'recording');
      const values = [await change(watch), await change(watch)];
      await writeFile(clock, String(offMs));
      await eventually(async () => {
        const { snapshot } = await watch.cluster();
        // The timestamp follows the shifted clock.
        const wrongByMs = snapshot.observedAtMs - Date.now();
        expect(Math.abs(wrongByMs - offMs)).toBeLessThan(Math.abs(wrongByMs));
      });
      values.push(await change(watch), await change(watch));
      await eventually(async () => {
        expect(await recording(watch)).toMatchObject(reported);
        const { snapshot, verdict } = await watch.cluster();
        expect(verdict.level, verdict.sentence).toBe('ok');
        expect(snapshot.parts.members.status).toBe('ok');
      });
      await watch.stop();
      await watch.start();
      values.push(await change(watch));
      // Records are held back until the clock is no longer behind the history.
      await writeFile(clock, String(Math.max(0, offMs)));
      await eventually(async () => {
        const all = ChangesResponse.parse(
          await watch.ask(`/changes?kind=description&${aroundNow(offMs)}`),
        ).changes;
        const inOrder = all.toSorted((a, b) => a.id - b.id).map(({ after }) => after);
        expect(inOrder.slice(-values.length), JSON.stringify(await recording(watch))).toEqual(values);
        expect((await recording(watch)).state).toBe('recording');
      });
      await watch.stop();
      const { code, stdout, stderr } = await runProxy({
        cwd,
        env: { ROLLCALL_DATA: dataDir },
        args: ['history', 'check'],
      });
      expect(code, stdout + stderr).toBe(0);
    },
  );
});

const HOUR_MS = 3_600_000;

/** A time range that covers rows written under both clocks and does not end in the future. */
function aroundNow(offMs: number): string {
  const iso = (atMs: number): string => encodeURIComponent(new Date(atMs).toISOString());
  return `from=${iso(Date.now() - HOUR_MS)}&to=${iso(Date.now() + Math.max(0, offMs))}`;
}
