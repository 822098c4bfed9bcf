// Kills Rollcall repeatedly while the cluster changes. Committed changes must appear exactly once, and missed
// changes must be detected after the restart.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import { ChangesResponse } from '#core/wire/history.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { startSim, type Sim } from '#sim/sim.ts';
import { eventually } from '../contract/eventually.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { runProxy } from '../proxy-process.ts';
import { startChurn, type Churn } from './churn.ts';
import { intervalsOf } from './history-intervals.ts';
import { followCluster } from './live-view.ts';
import { startRestartableProxy, type RestartableProxy } from './restartable-proxy.ts';

const KEY = 'prod';
const KILLS = 12;
/** Short enough that several changes fall between two kills. */
const POLL_INTERVAL_MS = 500;
/** The kills and restarts take about a minute. */
const TIMEOUT_MS = 180_000;

describe('a proxy killed while recording', () => {
  const undo: (() => Promise<unknown>)[] = [];
  let sim: Sim;
  let watch: RestartableProxy;
  let churn: Churn;
  let cwd = '';
  let watchedFromMs = 0;
  let initial: Record<string, string> = {};
  /** The changes that the API returned just before each kill, by ID. */
  const committed = new Map<number, RecordedChange>();
  let changes: RecordedChange[] = [];
  /** The intervals from each kill until the server was listening again. */
  const downtimes: { fromMs: number; toMs: number }[] = [];

  beforeAll(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'rollcall-crash-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    sim = await startSim({ members: 5, speed: 20, instances: 0, version: 'lxd-5.0' });
    undo.push(() => sim.close());
    const clusters = new Map([[KEY, sim]]);
    await writeConfig(cwd, cwd, { clusters, beatMs: POLL_INTERVAL_MS, certificate: 'restricted' });
    watchedFromMs = Date.now();
    watch = await startRestartableProxy({ key: KEY, cwd });
    undo.push(() => watch.kill());
    await eventually(async () => {
      const { snapshot } = await watch.cluster();
      const seen = snapshot.members.map(({ status, probe }) => `${status} ${probe.state}`);
      expect(seen).toEqual(Array(5).fill('Online answering'));
    });
    initial = Object.fromEntries(
      (await watch.cluster()).snapshot.members.map(({ server_name, description }) => [
        server_name,
        description,
      ]),
    );
    churn = await startChurn(sim.control);
    undo.push(() => churn.stop());
    for (let nth = 0; nth < KILLS; nth += 1) await runAndKill(nth);
    // Member failures occur at random, so wait until enough are recorded for the assertions below.
    await eventually(async () => {
      const recorded = await readChanges();
      for (const kind of ['status', 'answering'])
        expect(recorded.filter((change) => change.kind === kind).length).toBeGreaterThan(KILLS / 2);
    });
    await churn.stop();
    await eventually(async () => {
      const { snapshot } = await watch.cluster();
      const shown = snapshot.members.map(({ server_name, status, description, probe }) => [
        server_name,
        status,
        description,
        probe.state,
      ]);
      const world = (await sim.control.members()).map(({ name, status, description }) => [
        name,
        status,
        description,
        'answering',
      ]);
      expect(shown).toEqual(world);
      // The history is written shortly after the live state changes.
      const recorded = await readChanges();
      for (const [name, status, description, probe] of world) {
        const last = (kind: ChangeKind): string | null | undefined =>
          recorded.findLast((each) => each.kind === kind && each.member === name)?.after;
        expect([last('status') ?? status, last('description'), last('answering') ?? probe]).toEqual([
          status,
          description,
          probe,
        ]);
      }
    });
    changes = await readChanges();
  }, TIMEOUT_MS);
  afterAll(async () => {
    for (const step of undo.splice(0).toReversed()) await step();
  });

  const readChanges = async (): Promise<RecordedChange[]> => {
    const all: RecordedChange[] = [];
    let cursor: string | null = null;
    do {
      const rest = cursor === null ? '' : `&cursor=${encodeURIComponent(cursor)}`;
      const page: ChangesResponse = ChangesResponse.parse(await watch.ask(`/changes?limit=1000${rest}`));
      all.push(...page.changes);
      cursor = page.next;
    } while (cursor !== null);
    return all.toReversed();
  };

  /** Waits for a few updates, reads the committed changes, and kills the process after a varying delay. */
  const runAndKill = async (nth: number): Promise<void> => {
    const live = await followCluster(watch.url, KEY);
    const { seq } = live.latest().view;
    await live.until(
      ({ view }) => view.seq > seq + (nth % 4) && view.snapshot.parts.members.status === 'ok',
      {
        what: 'some steps',
      },
    );
    for (const change of await readChanges()) committed.set(change.id, change);
    const { seq: before } = live.latest().view;
    await live.until(({ view }) => view.seq > before, { what: 'one more step' });
    // A write takes a few milliseconds, so these delays land before, during and after it.
    await sleep((nth * 7) % 40);
    await watch.kill();
    const fromMs = Date.now();
    await live.close();
    await watch.start();
    downtimes.push({ fromMs, toMs: Date.now() });
  };

  it('keeps all committed data unchanged', () => {
    const found = new Map(changes.map((change) => [change.id, change]));
    expect(committed.size).toBeGreaterThan(KILLS);
    for (const [id, change] of committed) expect(found.get(id)).toEqual(change);
  });

  it('numbers changes in order, without duplicates', () => {
    const ids = changes.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)].toSorted((a, b) => a - b));
  });

  it('keeps a continuous, accurate history of each member', async () => {
    const world = await sim.control.members();
    for (const { name, description } of world) {
      const mine = changes.filter((change) => change.kind === 'description' && change.member === name);
      const recordedValues = [initial[name], ...mine.map(({ after }) => after)];
      expect(
        mine.map(({ before }) => before),
        name,
      ).toEqual(recordedValues.slice(0, -1));
      expect(recordedValues.at(-1), name).toBe(description);
      // Descriptions are unique, so this detects duplicated or reordered changes.
      const truths = churn.turns.filter(({ member }) => member === name);
      const order = recordedValues.map((word) => truths.findIndex((turn) => turn.description === word));
      expect(order, name).toEqual([...new Set(order)].toSorted((a, b) => a - b));
      expect(order[0], name).toBeGreaterThanOrEqual(0);
      for (const { atMs, after } of mine) {
        const index = truths.findIndex((turn) => turn.description === after);
        expect(truths[index]?.atMs, `${name} ${after}`).toBeLessThanOrEqual(atMs);
      }
      // The first change after a kill is a value that was read after it, and not a leftover from before.
      for (const { fromMs } of downtimes) {
        const next = mine.find(({ atMs }) => atMs > fromMs);
        if (next === undefined) continue;
        const index = truths.findIndex((turn) => turn.description === next.after);
        expect(truths[index + 1]?.atMs ?? Infinity, `${name} ${next.after}`).toBeGreaterThan(fromMs);
      }
    }
  });

  it.each(['status', 'answering'] as const)(
    'records the %s of each member as consecutive transitions',
    (kind) => {
      const first = kind === 'status' ? 'Online' : 'answering';
      const ofKind = changes.filter((change) => change.kind === kind);
      expect(ofKind.length).toBeGreaterThan(KILLS / 2);
      for (const name of Object.keys(initial)) {
        const mine = ofKind.filter(({ member }) => member === name);
        const recordedValues = [first, ...mine.map(({ after }) => after)];
        const story = `${name}\n${mine.map((each) => JSON.stringify(each)).join('\n')}`;
        expect(
          mine.map(({ before }) => before),
          story,
        ).toEqual(recordedValues.slice(0, -1));
        expect(recordedValues.at(-1), story).toBe(first);
      }
    },
  );

  it('records a status history that matches the changes, with a data gap per kill', async () => {
    // If the process was killed before its first write, the first recorded change ends a data gap.
    const fromMs = watchedFromMs;
    const toMs = Date.now();
    const iso = (atMs: number): string => encodeURIComponent(new Date(atMs).toISOString());
    const statusHistory = StatusHistory.parse(await watch.ask(`/trails?from=${iso(fromMs)}&to=${iso(toMs)}`));
    for (const name of Object.keys(initial)) {
      const known = intervalsOf(
        (statusHistory.members[name] ?? []).filter(({ status }) => status !== null),
        ({ status }) => status,
        toMs,
      );
      const mine = changes.filter(({ kind, member }) => kind === 'status' && member === name);
      expect(
        known.map(({ word }) => word),
        name,
      ).toEqual(['Online', ...mine.map(({ after }) => after)]);
    }
    const absences = statusHistory.blind.filter(({ cause }) => cause === 'not-running');
    // Two gaps merge if the process was killed again before its first poll.
    for (const death of downtimes) {
      const halfMs = (death.fromMs + death.toMs) / 2;
      const recordedValues = absences.some(
        ({ fromMs: since, toMs: until }) => since <= halfMs && halfMs < (until ?? toMs),
      );
      expect(recordedValues, `${halfMs} in ${JSON.stringify(absences)}`).toBe(true);
    }
    expect(downtimes).toHaveLength(KILLS);
    const foundLater = changes.filter(({ sinceMs }) => sinceMs !== null);
    expect(foundLater.length).toBeGreaterThan(0);
    for (const { sinceMs, atMs } of foundLater) {
      // A gap ends with the first member list, but a probe may report a change earlier.
      const spot = absences.find(
        ({ fromMs: since, toMs: untilMs }) => untilMs !== null && (sinceMs ?? 0) <= untilMs && since < atMs,
      );
      expect(spot, `${sinceMs} to ${atMs}\n${JSON.stringify(statusHistory.blind)}`).toBeDefined();
    }
  });

  it('leaves a database that passes history check', async () => {
    await watch.stop();
    const { code, stdout, stderr } = await runProxy({
      cwd,
      env: { ROLLCALL_DATA: join(cwd, 'data') },
      args: ['history', 'check'],
    });
    expect(code, stdout + stderr).toBe(0);
  });
});
