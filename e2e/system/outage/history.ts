/**
 * Takes a member down for maintenance and freezes the leader, stops and kills Rollcall meanwhile, and compares
 * the history with the order of these steps.
 */

import { beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_OFFLINE_THRESHOLD_S } from '#core/domain/server-timings.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import { ChangesResponse, EventsResponse } from '#core/wire/history.ts';
import { IncidentResponse } from '#core/wire/incident.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { launchChromium } from '../chromium.ts';
import { type Window, expectDuring, expectSequence, intervalsOf } from '../history-intervals.ts';
import { getJson } from '../http.ts';
import { connectToServer } from '../placement/server-api.ts';
import { type ViewSample, describeViews } from '../timeline.ts';
import {
  expectNoMassOutage,
  expectSurvivorsLive,
  isHealthy,
  isListed,
  memberIn,
  reasonIn,
} from '../view-assertions.ts';
import { CONFIGURED, KEY, type OutageFixture } from './fixture.ts';

/** The steps take about 90 s. */
const TIMEOUT_MS = 270_000;
/** Tall enough to render every row of the timeline table. */
const TALL_PX = 8000;
const RESOLVED = /prod: resolved, /;
/** The timeline table's labels, where they differ from the stored value. */
const LABELS: Readonly<Record<string, string>> = { silent: 'unreachable', answering: 'reachable' };

/** A kind of change, the member that it concerns, and its new value. */
type State = { kind: 'status' | 'answering' | 'leader'; member: string | null; word: string };
/** `seen` is the first live view that showed the state. */
type Turn = State & Window & { seen: ViewSample };

const isoOf = (atMs: number): string => new Date(atMs).toISOString();
const rangeOf = ({ fromMs, toMs }: Window): string => `from=${isoOf(fromMs)}&to=${isoOf(toMs)}`;
const soon = <T>(attempt: () => T | Promise<T>): Promise<T> => eventually(attempt, { withinMs: 90_000 });
const isListedAfter =
  (atMs: number) =>
  (sample: ViewSample): boolean =>
    isListed(sample) && (sample.view.snapshot.parts.members.observedAtMs ?? 0) > atMs;

function wordIn({ members, leadership }: ClusterResponse['snapshot'], { kind, member }: State): unknown {
  if (kind === 'leader') return leadership?.member;
  const found = members.find(({ server_name }) => server_name === member);
  return kind === 'status' ? found?.status : found?.probe.state;
}

/**
 * LXD 5.0 has one database connection, and some of its queries have no deadline. A member that is running one when
 * the leader freezes cannot use the database until the thaw, so Rollcall's requests must finish first.
 */
async function freezeBetweenQueries({ cluster, proxy }: OutageFixture, leader: string): Promise<void> {
  const followers = cluster.memberNames.filter((name) => name !== leader);
  const queryFollowers = (): Promise<unknown>[] =>
    followers.map((name) =>
      connectToServer(cluster, name).request('GET', '/1.0/cluster/members?recursion=1'),
    );
  proxy.freeze();
  try {
    await Promise.all(queryFollowers());
    await cluster.freeze(leader);
    // A follower gives up on the old leader about 15 s after its own first query. One that starts later can be
    // Offline and without a database when the other serves again, which is a second fault.
    void Promise.allSettled(queryFollowers());
  } finally {
    proxy.thaw();
  }
}

/**
 * The followers' heartbeats can expire after the election, before the new leader has renewed them. Rollcall discards
 * such lists. Returns the first view with a list from after the renewal.
 */
async function waitForHeartbeats(
  { cluster, live }: OutageFixture,
  leader: string,
  frozenMs: number,
): Promise<ViewSample> {
  await soon(async () => {
    // Until then, Online can be due to a heartbeat from the old leader.
    expect(Date.now() - frozenMs).toBeGreaterThan(DEFAULT_OFFLINE_THRESHOLD_S * 1000);
    for (const name of cluster.memberNames.filter((each) => each !== leader)) {
      const member = await connectToServer(cluster, name).request('GET', `/1.0/cluster/members/${name}`);
      expect(member).toMatchObject({ status: 'Online' });
    }
  });
  return live().until(isListedAfter(Date.now()), { what: 'a member list with renewed heartbeats' });
}

async function playSteps(fixture: OutageFixture) {
  const { cluster, proxy, live } = fixture;
  const at = async (atMs: number) => ClusterResponse.parse(await proxy.ask(`?at=${isoOf(atMs)}`));
  const turns: Turn[] = [];
  const turn = async (fromMs: number, kind: State['kind'], member: string | null, word: string) => {
    const state = { kind, member, word };
    const seen = await live().until(({ view }) => wordIn(view.snapshot, state) === word, {
      what: JSON.stringify(state),
      sinceMs: fromMs,
    });
    // Wait for the history write, or a kill would lose the change.
    await soon(async () => expect(wordIn((await at(Date.now())).snapshot, state)).toBe(word));
    const done: Turn = { ...state, fromMs, toMs: seen.atMs, seen };
    turns.push(done);
    return done;
  };
  /** Runs `meanwhile` while Rollcall is down, and waits for its first member list. */
  const whileDown = async (how: 'stop' | 'kill', meanwhile: () => Promise<unknown>) => {
    const endingMs = Date.now();
    await proxy[how]();
    const endedMs = Date.now();
    await meanwhile();
    const startingMs = Date.now();
    await fixture.startAgain();
    const listed = await live().until(isListedAfter(startingMs), { what: 'a member list', sinceMs: 0 });
    return { endingMs, endedMs, startingMs, listed };
  };
  const healthy = () =>
    live().until(
      (sample) => isHealthy(cluster.memberNames)(sample) && reasonIn(sample, 'restoring') === undefined,
      { what: 'a healthy cluster' },
    );

  const leader = await cluster.leader();
  const fromMs = Date.now();
  const [mailsBefore, chatsBefore] = [fixture.mails().length, fixture.chat.messages.length];
  await cluster.evacuate(CONFIGURED);
  const evacuated = await turn(fromMs, 'status', CONFIGURED, 'Evacuated');
  // The status changes before the operation ends.
  const finished = await live().until((sample) => reasonIn(sample, 'evacuated') !== undefined, {
    what: 'a finished evacuation',
  });
  const evacuation = { fromMs, toMs: Date.now() };
  const stopped = await whileDown('stop', () => cluster.kill(CONFIGURED));
  const poweredOff = await turn(stopped.startingMs, 'answering', CONFIGURED, 'silent');
  const inMaintenance = await live().until(
    (sample) => isListed(sample) && reasonIn(sample, 'down-for-maintenance') !== undefined,
    { what: 'a member that is down for maintenance', sinceMs: stopped.startingMs },
  );
  const startedMs = Date.now();
  await cluster.start(CONFIGURED);
  await turn(startedMs, 'answering', CONFIGURED, 'answering');
  const restoredMs = Date.now();
  // Fails until the other members have received its heartbeat.
  await soon(() => cluster.restore(CONFIGURED));
  await turn(restoredMs, 'status', CONFIGURED, 'Online');
  await healthy();
  // A member that has just returned may not vote yet, and then the others could not replace the leader.
  await live().until(({ verdict }) => verdict.quorum.headroom > 0, { what: 'a spare voter' });

  const frozenMs = Date.now();
  await freezeBetweenQueries(fixture, leader);
  const frozenByMs = Date.now();
  const silent = await turn(frozenMs, 'answering', leader, 'silent');
  const successor = await soon(async () => {
    const name = await cluster.leader();
    expect(name).not.toBe(leader);
    return name;
  });
  const elected = await turn(frozenMs, 'leader', null, successor);
  const offline = await turn(frozenMs, 'status', leader, 'Offline');
  const renewed = await waitForHeartbeats(fixture, leader, frozenByMs);
  const election = { fromMs: frozenMs, toMs: renewed.atMs };
  await soon(() => expect(fixture.mails().length).toBeGreaterThan(mailsBefore));
  await fixture.expectFiring(['degraded']);
  const id = live().latest().view.snapshot.incident?.id ?? '';
  // A kill before the deliveries are stored would repeat them.
  await soon(async () => {
    const { body } = await getJson(`${proxy.url}/api/incidents/${id}`);
    const states = IncidentResponse.parse(body).deliveries.map(({ state }) => state);
    expect(new Set(states)).toEqual(new Set(['delivered']));
  });
  const frozenViews = live().since(frozenMs);

  const killed = await whileDown('kill', async () => {
    await cluster.thaw(leader);
    for (const name of cluster.memberNames) {
      const member = () => connectToServer(cluster, name).request('GET', `/1.0/cluster/members/${leader}`);
      await soon(async () => expect(await member()).toMatchObject({ status: 'Online' }));
    }
  });
  const missed = [
    poweredOff,
    await turn(killed.startingMs, 'answering', leader, 'answering'),
    await turn(killed.startingMs, 'status', leader, 'Online'),
  ];
  // A probe can finish before the first member list, but the history resumes only with that list.
  for (const each of missed)
    each.toMs = Math.max(each.toMs, (each === poweredOff ? stopped : killed).listed.atMs);
  await healthy();
  await soon(() => expect(fixture.mails().at(-1)?.subject).toMatch(RESOLVED));
  await soon(() => expect(fixture.chat.messages.at(-1)).toMatch(RESOLVED));

  const range = { fromMs, toMs: Date.now() };
  const { changes } = ChangesResponse.parse(await proxy.ask(`/changes?${rangeOf(range)}&limit=1000`));
  return {
    ...{ at, leader, range, turns, missed, stopped, killed, frozenViews },
    ...{ evacuation, evacuated, finished, inMaintenance, silent, elected, offline, election },
    statusHistory: StatusHistory.parse(await proxy.ask(`/trails?${rangeOf(range)}`)),
    changes: changes.toReversed(),
    mails: fixture.mails().slice(mailsBefore),
    chats: fixture.chat.messages.slice(chatsBefore),
  };
}

export function describeHistory(fixture: () => OutageFixture): void {
  describe('with maintenance, a frozen leader and restarts of Rollcall', () => defineTests(fixture));
}

function defineTests(fixture: () => OutageFixture): void {
  let played: Awaited<ReturnType<typeof playSteps>>;
  beforeAll(async () => {
    played = await playSteps(fixture());
  }, TIMEOUT_MS);

  const members = (): readonly string[] => fixture().cluster.memberNames;
  const turnsOf = (kind: State['kind'], member: string | null): Turn[] =>
    played.turns.filter((each) => each.kind === kind && each.member === member);
  const changesOf = (kind: RecordedChange['kind'], member: string | null): RecordedChange[] =>
    played.changes.filter((each) => each.kind === kind && (kind === 'leader' || each.member === member));
  const spansOf = (member: string) => played.statusHistory.members[member] ?? [];
  const story = (): string =>
    [
      ...played.turns.map(({ fromMs, toMs, kind, member, word }) => [fromMs, toMs, kind, member, word]),
      ...played.changes.map(({ atMs, kind, member, after }) => ['recorded', atMs, kind, member, after]),
      ...played.statusHistory.blind.map(({ fromMs, toMs, cause }) => ['gap', fromMs, toMs, cause]),
    ]
      .map((words) => words.join(' '))
      .join('\n');

  it('is OK while a member is evacuated, also when it is powered off', () => {
    const { finished, inMaintenance } = played;
    expect([finished.verdict.level, inMaintenance.verdict.level]).toEqual(['ok', 'ok']);
    expect(reasonIn(finished, 'evacuated')).toMatchObject({ level: 'notice', members: [CONFIGURED] });
    expect(memberIn(finished, CONFIGURED)?.probe.state).toBe('answering');
    expect(reasonIn(inMaintenance, 'down-for-maintenance')?.members).toEqual([CONFIGURED]);
    expect(memberIn(inMaintenance, CONFIGURED)?.status).toBe('Evacuated');
  });

  it('starts with the cached addresses while the configured one is down', () => {
    const { snapshot } = played.stopped.listed.view;
    expect(snapshot.members.map(({ server_name }) => server_name)).toEqual(members());
    expect(snapshot.cluster.answeringMember).not.toBe(CONFIGURED);
  });

  it('shows the frozen leader as unreachable with an election, and then as Offline', () => {
    const { leader, silent, elected, offline, frozenViews } = played;
    const views = describeViews(frozenViews, silent.fromMs);
    expect(memberIn(silent.seen, leader)?.status, views).toBe('Online');
    expect(silent.seen.verdict.level).toBe('degraded');
    expect(reasonIn(silent.seen, 'silent')?.members).toEqual([leader]);
    const electing = frozenViews.find((sample) => reasonIn(sample, 'electing') !== undefined);
    expect(electing?.verdict, views).toMatchObject({ level: 'degraded', quorum: { state: 'unknown' } });
    expect(electing?.atMs).toBeLessThan(elected.toMs);
    expect(elected.seen.view.snapshot.cluster.answeringMember).not.toBe(leader);
    expect(reasonIn(elected.seen, 'electing'), views).toBeUndefined();
    expect(reasonIn(offline.seen, 'offline')?.members).toEqual([leader]);
    expectSurvivorsLive(
      frozenViews,
      members().filter((name) => name !== leader),
    );
    expectNoMassOutage(frozenViews);
  });

  it('notifies of the frozen leader once, and of its recovery after the crash', async () => {
    const { leader, mails, chats } = played;
    const expected = [`prod: ${leader} is `, `prod: resolved, ${leader} `].map((title) =>
      expect.stringContaining(title),
    );
    expect(mails.map(({ subject }) => subject)).toEqual(expected);
    expect(chats).toEqual(expected);
    expect(mails[1]?.headers.get('in-reply-to')).toBe(mails[0]?.headers.get('message-id') ?? '');
    await fixture().expectFiring([]);
  });

  it('records each status, probe result and leader between its cause and its appearance live', () => {
    const { statusHistory, range, leader } = played;
    expect(Object.keys(statusHistory.members).toSorted()).toEqual(members());
    for (const name of members()) {
      const statuses = intervalsOf(spansOf(name), ({ status }) => status, range.toMs);
      expectSequence(statuses, { first: 'Online', turns: turnsOf('status', name) }, `${name}\n${story()}`);
      const probes = intervalsOf(
        spansOf(name),
        ({ ours: probe }) => (probe === 'unknown' || probe === 'pending' ? null : probe),
        range.toMs,
      );
      expectSequence(
        probes,
        { first: 'answering', turns: turnsOf('answering', name) },
        `${name}\n${story()}`,
      );
    }
    const leaders = intervalsOf(statusHistory.leaders, ({ member }) => member, range.toMs);
    expectSequence(leaders, { first: leader, turns: turnsOf('leader', null) }, story());
  });

  it('distinguishes data gaps from periods without an LXD response', () => {
    const { statusHistory, range, stopped, killed, election } = played;
    const notRunning = statusHistory.blind.filter(({ cause }) => cause === 'not-running');
    expect(notRunning, story()).toHaveLength(2);
    // A gap starts with the last record, and the test waited until its latest step was recorded.
    for (const [index, { endingMs, endedMs, startingMs, listed }] of [stopped, killed].entries()) {
      const last = played.changes.findLast(({ kind, atMs }) => kind === 'status' && atMs < endingMs);
      expectDuring(notRunning[index]?.fromMs, { fromMs: last?.atMs ?? Number.NaN, toMs: endedMs }, story());
      expectDuring(notRunning[index]?.toMs, { fromMs: startingMs, toMs: listed.atMs }, story());
    }
    for (const { toMs, cause } of statusHistory.blind.filter((gap) => !notRunning.includes(gap))) {
      expect(cause, story()).toBe('unanswered');
      expectDuring(toMs, election, story());
    }
    // A status is unknown only during the election or a data gap.
    for (const name of members())
      for (const { word, toMs } of intervalsOf(spansOf(name), ({ status }) => status, range.toMs)) {
        if (word !== null) continue;
        const isExplained =
          (election.fromMs <= toMs && toMs <= election.toMs) || notRunning.some((gap) => gap.toMs === toMs);
        expect(isExplained, `${name} is unknown until ${toMs}\n${story()}`).toBe(true);
      }
  });

  it('never shows OK on the verdict lane while the leader is down', () => {
    const { statusHistory, range, leader } = played;
    const levels = intervalsOf(statusHistory.levels, ({ level }) => level, range.toMs);
    expect([levels[0]?.word, levels.at(-1)?.word]).toEqual(['ok', 'ok']);
    const away = intervalsOf(
      spansOf(leader),
      ({ ours: probe, status }) => (status === 'Offline' || probe === 'silent' ? 'away' : null),
      range.toMs,
    ).filter(({ word }) => word === 'away');
    expect(away).not.toEqual([]);
    const meanwhile = levels.filter(({ fromMs, toMs }) =>
      away.some((gone) => fromMs < gone.toMs && toMs > gone.fromMs),
    );
    expect(
      meanwhile.map(({ word }) => word),
      story(),
    ).not.toContain('ok');
  });

  it('lists each change once, with a lower bound for unobserved ones', () => {
    const { changes, turns, missed, stopped, killed } = played;
    const ids = changes.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)].toSorted((a, b) => a - b));
    const tracked = changes.filter(({ kind }) => ['status', 'answering', 'leader'].includes(kind));
    expect(tracked, story()).toHaveLength(turns.length);
    for (const turn of turns) {
      const change = changesOf(turn.kind, turn.member)[turnsOf(turn.kind, turn.member).indexOf(turn)];
      expect(change?.after, story()).toBe(turn.word);
      expectDuring(change?.atMs, turn, story());
      const { endedMs } = turn.fromMs === stopped.startingMs ? stopped : killed;
      if (missed.includes(turn)) expect(change?.sinceMs, story()).toBeLessThanOrEqual(endedMs);
    }
    for (const kind of ['status', 'answering', 'leader', 'roles', 'verdict'] as const)
      for (const name of [...members(), null]) {
        const chain = changesOf(kind, name);
        expect(chain.slice(1).map(({ before }) => before)).toEqual(
          chain.slice(0, -1).map(({ after }) => after),
        );
      }
    for (const { endedMs, startingMs } of [stopped, killed])
      expect(changes.filter(({ atMs }) => endedMs < atMs && atMs < startingMs)).toEqual([]);
  });

  it('records the evacuation event once', async () => {
    const { events } = EventsResponse.parse(
      await fixture().proxy.ask(`/events?${rangeOf(played.range)}&limit=1000`),
    );
    const evacuations = events.filter(
      (each) => each.kind === 'operation' && each.operation.description === 'Evacuating cluster member',
    );
    expect(evacuations, JSON.stringify(events)).toMatchObject([{ member: CONFIGURED }]);
    expectDuring(evacuations[0]?.atMs, played.evacuation);
    expect(new Set(events.map(({ id }) => id)).size).toBe(events.length);
  });

  it('shows each change when queried at the time that it appeared live', async () => {
    for (const turn of played.turns) {
      const { moment, snapshot } = await played.at(turn.toMs);
      expect(moment?.atMs).toBe(turn.toMs);
      expect(snapshot.members.map(({ server_name }) => server_name)).toEqual(members());
      expect(wordIn(snapshot, turn), story()).toBe(turn.word);
      expect(wordIn((await played.at(turn.fromMs)).snapshot, turn), story()).not.toBe(turn.word);
    }
  });

  it('shows and labels the last known state during a data gap', async () => {
    const { at, stopped, killed, evacuated, silent, elected, offline, range } = played;
    for (const [{ startingMs }, known] of [
      [stopped, [evacuated]],
      [killed, [silent, elected, offline]],
    ] as const) {
      const { moment, snapshot } = await at(startingMs);
      expect(moment).toMatchObject({ state: 'blind', blind: { cause: 'not-running' } });
      expect(known.map((turn) => wordIn(snapshot, turn))).toEqual(known.map(({ word }) => word));
    }
    const before = await at(range.fromMs - 86_400_000);
    expect(before.moment).toMatchObject({ state: 'before' });
    expect(before.snapshot.members).toEqual([]);
  });

  it('appears on the timeline page with one row per transition', async ({ skip, onTestFinished }) => {
    const chromium = await launchChromium();
    if ('missing' in chromium) return skip(`not here: ${chromium.missing}`);
    onTestFinished(() => chromium.browser.close());
    const page = await chromium.browser.newPage({ viewport: { width: 1440, height: TALL_PX } });
    await page.goto(`${fixture().proxy.url}/clusters/${KEY}/timeline?as=table&${rangeOf(played.range)}`);
    const timeline = page.getByRole('table', { name: 'Timeline' });
    const found = timeline.getByRole('row').filter({ has: page.getByRole('rowheader') });
    // The table loads and renders incrementally, so read all rows in one step.
    const readRows = () =>
      found.evaluateAll((elements) =>
        elements.map((row) => ({
          who: row.querySelector('th, [role=rowheader]')?.innerText,
          what: row.querySelectorAll('td, [role=cell]')[1]?.innerText,
          atMs: Date.parse(row.querySelector('time')?.dateTime ?? ''),
        })),
      );
    await soon(async () => {
      const rows = await readRows();
      // The row count includes the header.
      expect(rows).toHaveLength(Number(await timeline.getAttribute('aria-rowcount')) - 1);
      const table = rows.map(({ who, what, atMs }) => `${atMs} ${who}: ${what}`).join('\n');
      for (const { member, word, fromMs, toMs } of played.turns.filter(({ kind }) => kind !== 'leader')) {
        const fitting = rows.filter(
          ({ who, what, atMs }) =>
            who === member && what === (LABELS[word] ?? word) && fromMs <= atMs && atMs <= toMs,
        );
        expect(fitting, `${member} ${word}\n${table}\n${story()}`).toHaveLength(1);
      }
      expect(
        rows.filter(({ what }) => what === 'Rollcall was stopped'),
        table,
      ).toHaveLength(2);
    });
  });
}
