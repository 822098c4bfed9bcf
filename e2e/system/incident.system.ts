// Compares Rollcall's history of an incident on a real LXD cluster with independent observations.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ClusterResponse } from '../../proxy/wire/api.ts';
import type { RecordedChange } from '../../proxy/wire/change.ts';
import { isProbeFresh } from '../../proxy/domain/freshness.ts';
import { ChangesResponse, EventsResponse } from '../../proxy/wire/history.ts';
import type { DataGap } from '../../proxy/wire/history-point.ts';
import { StatusHistory } from '../../proxy/wire/series.ts';
import { describeIncidentEvent, type IncidentEvent, playIncident } from '../clusters/incident.ts';
import { startLxd } from '../clusters/lxd.ts';
import { eventually } from '../contract/eventually.ts';
import { launchChromium } from './chromium.ts';
import { measureDelays } from './delay-monitor.ts';
import { whyNoLxd } from './lxd-available.ts';
import { describeMemberLists } from './timeline.ts';
import { observeLxd, type LxdObserver } from './lxd-observer.ts';
import {
  EARLY_MS,
  expectSequence,
  LATE_MS,
  SILENT_AFTER_MS,
  type StateInterval,
  intervalsOf,
  type ExpectedTransition,
} from './history-intervals.ts';
import { shows, startRestartableProxy, type RestartableProxy } from './restartable-proxy.ts';
import { environmentOf } from '../clusters/environment.ts';

const KEY = 'prod';
/** The recorder's heartbeat interval. A crash can lose up to this much history. */
const HEARTBEAT_MS = 10_000;

/** The timeline table's label for each state. */
const SHOWN_AS = [
  [
    'status',
    [
      ['Offline', 'Offline'],
      ['Online', 'Online'],
      ['Evacuated', 'Evacuated'],
    ],
  ],
  [
    'daemon',
    [
      ['silent', 'unreachable'],
      ['answering', 'reachable'],
    ],
  ],
] as const;
/** Tall enough to render every row of the table. */
const TALL_PX = 8000;

const missing = await whyNoLxd();

describe('an incident on a real LXD cluster', () => {
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }
  const undo: (() => Promise<unknown>)[] = [];
  let watch: RestartableProxy;
  let truth: LxdObserver;
  /** Tolerances between recorded and actual times. */
  let lateMs = LATE_MS;
  let earlyMs = EARLY_MS;
  let members: readonly string[] = [];
  let firstLeader = '';
  let incidentEvents: IncidentEvent[] = [];
  /** When each event appeared in the live state. */
  const noticedAtMs = new Map<IncidentEvent, number>();
  let fromMs = 0;
  let toMs = 0;
  let trails: StatusHistory;
  let changes: RecordedChange[] = [];

  const range = (): string =>
    `from=${encodeURIComponent(isoOf(fromMs))}&to=${encodeURIComponent(isoOf(toMs))}`;
  const story = (): string =>
    incidentEvents.map((each) => `  ${describeIncidentEvent(each)}\n`).join('') +
    describeMemberLists(truth.since(fromMs), fromMs);
  const momentOf = (word: 'stopped' | 'killed' | 'started', nth = 0): number =>
    incidentEvents.filter((each) => each.word === word)[nth]?.atMs ?? Number.NaN;
  /** The intervals in which the test had Rollcall stopped. */
  const absences = () => [
    { fromMs: momentOf('stopped'), toMs: momentOf('started') },
    { fromMs: momentOf('killed'), toMs: momentOf('started', 1) },
  ];
  const absenceAt = (atMs: number) => absences().find((each) => each.fromMs <= atMs && atMs < each.toMs);
  const covers = (
    outer: Pick<DataGap, 'fromMs' | 'toMs'>,
    inner: Pick<StateInterval, 'fromMs' | 'toMs'>,
  ): boolean => outer.fromMs - lateMs <= inner.fromMs && inner.toMs <= (outer.toMs ?? toMs) + lateMs;
  /** The expected transitions. Those that occurred while Rollcall was down are expected at its next start. */
  const turnsOf = (kind: IncidentEvent['kind'], member?: string): ExpectedTransition[] =>
    incidentEvents
      .filter((each) => each.kind === kind && (member === undefined || each.member === member))
      .map(({ atMs, word, member: who, kind: what }) => ({
        word: what === 'leader' ? (who ?? '') : word,
        atMs: absenceAt(atMs)?.toMs ?? atMs,
        lateMs: lateMs + (word === 'silent' ? SILENT_AFTER_MS : 0),
      }));
  /** LXD returns no usable member list from the leader's crash until the election ends. */
  const election = () => {
    const elected = incidentEvents.find(({ kind }) => kind === 'leader')?.atMs ?? Number.NaN;
    const killed = incidentEvents.findLast(({ atMs, word }) => word === 'silent' && atMs < elected);
    return { fromMs: killed?.atMs ?? Number.NaN, toMs: elected + lateMs };
  };

  beforeAll(async () => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-incident-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    // Use the default offline threshold. After it is changed, LXD 5.0 members apply different values and
    // contradict each other for several seconds.
    const cluster = await startLxd();
    undo.push(() => cluster.close());
    const env = { LXD_CLUSTER_NAME: KEY, ...environmentOf(cluster) };
    watch = await startRestartableProxy({ key: KEY, cwd, env });
    undo.push(() => watch.kill());
    truth = observeLxd(cluster);
    undo.push(() => truth.close());
    const isWell = async (): Promise<void> => {
      const { verdict, snapshot } = await watch.cluster();
      const seen = snapshot.members.map(({ status, probe }) => `${status} ${probe.state}`);
      expect([verdict.level, ...seen]).toEqual(['ok', ...Array(3).fill('Online answering')]);
    };
    await eventually(isWell);
    const delays = measureDelays(watch.url);
    undo.push(() => delays.close());
    members = cluster.memberNames;
    firstLeader = await cluster.leader();
    fromMs = Date.now();
    incidentEvents = await playIncident({
      cluster,
      truth,
      watch: {
        ...watch,
        async noticed(event) {
          await watch.noticed(event);
          if (event.kind !== 'rollcall') noticedAtMs.set(event, Date.now());
          // Wait for the history write, or a kill would lose the change.
          await eventually(async () => expect(shows(await at(Date.now()), event)).toBe(true));
        },
      },
    });
    await eventually(isWell);
    // The history is written shortly after the live state changes.
    await eventually(async () => {
      toMs = Date.now();
      trails = StatusHistory.parse(await watch.ask(`/trails?${range()}`));
      expect(trails.levels.at(-1)?.level).toBe('ok');
      for (const name of members)
        expect(trails.members[name]?.at(-1)).toMatchObject({ status: 'Online', ours: 'answering' });
    });
    changes = ChangesResponse.parse(await watch.ask(`/changes?${range()}&limit=1000`)).changes.toReversed();
    lateMs += delays.longestMs();
    earlyMs += delays.longestMs();
  });
  afterAll(async () => {
    for (const step of undo.splice(0).toReversed()) await step();
  });

  it('records each LXD status change within 3 s of LXD', () => {
    expect(Object.keys(trails.members).toSorted()).toEqual([...members].toSorted());
    for (const name of members) {
      const spans = trails.members[name] ?? [];
      const seen = intervalsOf(spans, ({ status }) => status, toMs);
      expectSequence(
        seen,
        { first: 'Online', turns: turnsOf('status', name), earlyMs },
        `${name}\n${story()}`,
      );
    }
  });

  it("records each probe change within 3 s of the daemon's", () => {
    for (const name of members) {
      const spans = trails.members[name] ?? [];
      const seen = intervalsOf(spans, ({ ours }) => (ours === 'unknown' ? null : ours), toMs);
      expectSequence(
        seen,
        { first: 'answering', turns: turnsOf('daemon', name), earlyMs },
        `${name}\n${story()}`,
      );
    }
  });

  it('records the leader', () => {
    const seen = intervalsOf(trails.leaders, ({ member }) => member, toMs);
    expectSequence(seen, { first: firstLeader, turns: turnsOf('leader'), earlyMs }, story());
  });

  it('distinguishes data gaps from periods without an LXD response', () => {
    const notRunning = trails.blind.filter(({ cause }) => cause === 'not-running');
    expect(notRunning, JSON.stringify(trails.blind)).toHaveLength(2);
    const [stopped, killed] = notRunning;
    expectWithin(stopped?.fromMs, absences()[0]?.fromMs, { early: earlyMs, late: lateMs });
    expectWithin(stopped?.toMs, absences()[0]?.toMs, { early: lateMs, late: lateMs });
    // A crash loses the time since the last heartbeat.
    expectWithin(killed?.fromMs, absences()[1]?.fromMs, { early: HEARTBEAT_MS + earlyMs, late: 0 });
    expectWithin(killed?.toMs, absences()[1]?.toMs, { early: lateMs, late: lateMs });
    const { fromMs: begins, toMs: ends } = election();
    for (const { fromMs: since, toMs: until, cause } of trails.blind) {
      if (cause === 'not-running') continue;
      expect(cause, story()).toBe('unanswered');
      // The gap starts at the last member list, up to one poll before the leader was killed.
      expectWithin(since, begins, { early: lateMs, late: lateMs });
      expect(until ?? toMs, story()).toBeLessThanOrEqual(ends);
    }
    // Every interval of unknown status must fall within the election or a data gap.
    for (const name of members) {
      for (const stretch of intervalsOf(trails.members[name] ?? [], ({ status }) => status, toMs)) {
        if (stretch.word !== null) continue;
        const known = [election(), ...trails.blind].some((each) => covers(each, stretch));
        expect(known, `${name} is unknown ${JSON.stringify(stretch)}\n${story()}`).toBe(true);
      }
    }
  });

  it('never shows OK on the verdict lane while a member is down', () => {
    const levels = intervalsOf(trails.levels, ({ level }) => level, toMs);
    expect(levels[0]?.word).toBe('ok');
    expect(levels.at(-1)?.word).toBe('ok');
    for (const name of members) {
      const away = intervalsOf(
        trails.members[name] ?? [],
        ({ ours, status }) => (status === 'Offline' || ours === 'silent' ? 'away' : null),
        toMs,
      );
      for (const gone of away.filter(({ word }) => word === 'away')) {
        const meanwhile = levels.filter(
          ({ fromMs: since, toMs: until }) => since < gone.toMs && until > gone.fromMs,
        );
        expect(
          meanwhile.map(({ word }) => word),
          `${name} away\n${story()}`,
        ).not.toContain('ok');
      }
    }
  });

  it('lists each change once, with a lower bound for unobserved ones', () => {
    const ids = changes.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)].toSorted((a, b) => a - b));
    for (const kind of ['status', 'answering'] as const) {
      for (const name of members) {
        const mine = changes.filter((change) => change.kind === kind && change.member === name);
        const turns = turnsOf(kind === 'status' ? 'status' : 'daemon', name);
        expect(
          mine.map(({ after }) => after),
          `${kind} of ${name}\n${story()}`,
        ).toEqual(turns.map(({ word }) => word));
        expectChain(mine, kind === 'status' ? 'Online' : 'answering');
      }
    }
    const led = changes.filter(({ kind }) => kind === 'leader');
    expect(
      led.map(({ after }) => after),
      story(),
    ).toEqual(turnsOf('leader').map(({ word }) => word));
    for (const kind of ['roles', 'verdict'] as const) {
      for (const name of [...members, null]) {
        const mine = changes.filter((change) => change.kind === kind && change.member === name);
        expectChain(mine, mine[0]?.before ?? null);
      }
    }
    for (const { kind, atMs, member, word } of incidentEvents) {
      const absence = absenceAt(atMs);
      if (absence === undefined || kind === 'rollcall') continue;
      const found = changes.find(
        (change) => change.member === member && change.after === word && change.atMs >= absence.toMs - lateMs,
      );
      expect(found?.sinceMs, `${member} ${word}\n${story()}`).toEqual(expect.any(Number));
      expect(found?.sinceMs ?? Infinity, `${member} ${word}`).toBeLessThanOrEqual(atMs);
      expect(found?.atMs ?? 0, `${member} ${word}`).toBeGreaterThanOrEqual(atMs);
    }
    const observedLive = changes.filter(({ sinceMs }) => sinceMs === null);
    for (const { atMs } of observedLive) expect(absenceAt(atMs), isoOf(atMs)).toBeUndefined();
  });

  it('records the evacuation event once', async () => {
    const { events } = EventsResponse.parse(await watch.ask(`/events?${range()}&limit=1000`));
    const evacuations = events.filter(
      (each) => each.kind === 'operation' && each.operation.description === 'Evacuating cluster member',
    );
    expect(evacuations, JSON.stringify(events)).toHaveLength(1);
    const said = incidentEvents.find(({ word }) => word === 'Evacuated');
    expect(evacuations[0]?.member).toBe(said?.member);
    expectWithin(evacuations[0]?.atMs, said?.atMs, { early: lateMs, late: lateMs });
    const numbers = events.map(({ id }) => id);
    expect(new Set(numbers).size).toBe(numbers.length);
  });

  const at = async (atMs: number): Promise<ClusterResponse> =>
    ClusterResponse.parse(await watch.ask(`?at=${encodeURIComponent(isoOf(atMs))}`));
  /**
   * Asserts that the snapshot reflects the `known` events. Events that follow closely may or may not be
   * included.
   */
  const expectKnown = (response: ClusterResponse, atMs: number, known: readonly IncidentEvent[]): void => {
    const title = `at ${isoOf(atMs)}\n${story()}`;
    const expectLast = (
      kind: IncidentEvent['kind'],
      name: string | null,
      is: unknown,
      otherwise: string,
    ): void => {
      const ofIt = (each: IncidentEvent): boolean =>
        each.kind === kind && (name === null || each.member === name);
      const wordOf = (each: IncidentEvent): string => (kind === 'leader' ? (each.member ?? '') : each.word);
      const last = known.findLast(ofIt);
      // Status changes are observed by polling, and Rollcall may have polled before the test did.
      const untilMs = kind === 'daemon' ? atMs : atMs + earlyMs;
      const soon = incidentEvents.filter(
        (each) => ofIt(each) && !known.includes(each) && each.atMs <= untilMs,
      );
      expect(
        [last === undefined ? otherwise : wordOf(last), ...soon.map(wordOf)],
        `${name} ${title}`,
      ).toContain(is);
    };
    for (const { server_name: name, status, probe } of response.snapshot.members) {
      expectLast('status', name, status, 'Online');
      // After a data gap, the previous probe result and its timestamp remain until the next probe finishes.
      if (isProbeFresh(probe, response.snapshot, atMs)) expectLast('daemon', name, probe.state, 'answering');
    }
    expect(
      response.snapshot.members.map(({ server_name }) => server_name),
      title,
    ).toEqual(members);
    expectLast('leader', null, response.snapshot.leadership?.member, firstLeader);
  };

  it('shows each change when queried at its detection time', async () => {
    expect(noticedAtMs.size).toBeGreaterThan(10);
    for (const [event, atMs] of noticedAtMs) {
      const response = await at(atMs);
      expect(response.moment?.atMs).toBe(atMs);
      const known = incidentEvents.slice(0, incidentEvents.indexOf(event) + 1);
      expectKnown(response, atMs, known);
    }
  });

  it('shows and labels the last known state during a data gap', async () => {
    for (const { fromMs: since, toMs: until } of absences()) {
      const atMs = Math.round((since + until) / 2);
      const response = await at(atMs);
      expect(response.moment).toMatchObject({ state: 'blind', blind: { cause: 'not-running' } });
      const known = incidentEvents.filter((each) => (noticedAtMs.get(each) ?? Infinity) <= since);
      expect(known.length).toBeGreaterThan(0);
      expectKnown(response, since, known);
    }
    const before = await at(fromMs - 86_400_000);
    expect(before.moment).toMatchObject({ state: 'before' });
    expect(before.snapshot.members).toEqual([]);
  });

  it('appears on the timeline page with one row per transition', async ({ skip }) => {
    const chromium = await launchChromium();
    if ('missing' in chromium) return skip(`not here: ${chromium.missing}`);
    try {
      const page = await chromium.browser.newPage({ viewport: { width: 1440, height: TALL_PX } });
      await page.goto(`${watch.url}/clusters/${KEY}/timeline?as=table&${range()}`);
      const timeline = page.getByRole('table', { name: 'Timeline' });
      const found = timeline.getByRole('row').filter({ has: page.getByRole('rowheader') });
      // Long tables render incrementally. The row count includes the header.
      await eventually(async () => {
        const all = Number(await timeline.getAttribute('aria-rowcount')) - 1;
        expect(all).toBeGreaterThan(incidentEvents.length);
        expect(await found.count()).toBe(all);
      });
      const rows = await Promise.all(
        (await found.all()).map(async (row) => ({
          who: await row.getByRole('rowheader').innerText(),
          what: await row.getByRole('cell').nth(1).innerText(),
          atMs: Date.parse((await row.locator('time').first().getAttribute('datetime')) ?? ''),
        })),
      );
      const table = rows.map(({ who, what, atMs }) => `${isoOf(atMs)} ${who}: ${what}`).join('\n');
      for (const name of members) {
        for (const [kind, words] of SHOWN_AS) {
          const turns = turnsOf(kind, name);
          for (const [word, text] of words) {
            const due = turns.filter((turn) => turn.word === word);
            const shown = rows.filter(
              ({ who, what, atMs }) => who === name && what === text && atMs > fromMs,
            );
            for (const { atMs, lateMs: turnLateMs } of due) {
              const fitting = shown.filter(
                (row) => row.atMs >= atMs - lateMs && row.atMs <= atMs + turnLateMs,
              );
              expect(fitting, `${name} ${text} at ${isoOf(atMs)}\n${table}\n${story()}`).toHaveLength(1);
            }
          }
        }
      }
      const absent = rows.filter(({ what }) => what === 'Rollcall was stopped');
      expect(absent, table).toHaveLength(2);
    } finally {
      await chromium.browser.close();
    }
  });
});

const isoOf = (atMs: number): string => new Date(atMs).toISOString();

function expectWithin(
  actualMs: number | null | undefined,
  truthMs: number | undefined,
  { early, late }: { early: number; late: number },
): void {
  const offMs = (actualMs ?? Number.NaN) - (truthMs ?? Number.NaN);
  expect(offMs).toBeGreaterThanOrEqual(-early);
  expect(offMs).toBeLessThanOrEqual(late);
}

/** Asserts that each change starts from the previous change's value. */
function expectChain(changes: readonly RecordedChange[], first: string | null): void {
  const afters = [first, ...changes.map(({ after }) => after)];
  expect(changes.map(({ before }) => before)).toEqual(afters.slice(0, -1));
}
