/**
 * Checks that the lanes, summary, availability, export and comparison all agree with the state that `?at=`
 * returns for each time.
 */

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isFresh } from '~domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '~domain/members/member-status.ts';
import { problemsWithin } from '~domain/problems/interval.ts';
import { knownUntil } from '~domain/problems/record.ts';
import { availability } from '~domain/summary/availability.ts';
import { type RangeHistory, summarize } from '~domain/summary/summary.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { assessAtTime } from '~domain/verdict/assess.ts';
import { isInDataGap } from '~domain/verdict/recording-gap.ts';
import type { HistoryPoint } from '~wire/history-point.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { compare } from '#web/features/review/compare/compare.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import type { HistoryReader } from '../../../../../proxy/core/history/history.ts';
import { type ExportData, collectExportData } from '../../../../../proxy/features/review/collect.ts';
import { markdownText } from '../../../../../proxy/features/review/markdown-text.ts';
import { incidentReport } from '../../../../../proxy/features/review/report.ts';
import { histories, inTwoRuns } from '../../../../../proxy/testing/histories.ts';
import { record } from '../../../../../proxy/testing/record.ts';

type Words = { status: string | null; ours: string };
/**
 * The state that `?at=` returns for one time. `level` is null in a data gap. `members` contains only members
 * with data.
 */
type StateAtTime = {
  snapshot: ClusterSnapshot;
  moment: HistoryPoint;
  verdict: Verdict;
  level: string | null;
  leader: string | null;
  members: Record<string, Words>;
};
/** An interval over which `?at=` returns the same state. */
type Piece = StateAtTime & { fromMs: number; toMs: number };

const known = (members: [name: string, words: Words][]): Record<string, Words> =>
  Object.fromEntries(
    members.filter(
      ([, { status, ours: probe }]) => status !== null || (probe !== 'unknown' && probe !== 'absent'),
    ),
  );

async function saidAt(past: HistoryReader, atMs: number): Promise<StateAtTime> {
  const found = await past.view(atMs);
  if (!found.ok) throw new Error(found.error.message);
  const {
    view: { snapshot },
    moment,
  } = found.value;
  const verdict = assessAtTime(snapshot, moment);
  const then = { snapshot, moment, verdict };
  if (moment.state === 'before' || isInDataGap(moment)) {
    return { ...then, level: null, leader: null, members: {} };
  }
  const hasList = isFresh(snapshot.parts.members, snapshot, atMs);
  return {
    ...then,
    level: verdict.level,
    leader: hasList ? (snapshot.leadership?.member ?? null) : null,
    members: known(
      snapshot.members.map((member) => {
        const { word, stale } = reportedStatusOf(member, snapshot, atMs);
        const { state: probe } = probeStatusOf(member.probe, snapshot, atMs);
        return [member.server_name, { status: stale ? null : word, ours: probe }];
      }),
    ),
  };
}

/** The state is constant between two views, except that a data gap can start. */
async function piecesOf(
  past: HistoryReader,
  viewsMs: readonly number[],
  fromMs: number,
  toMs: number,
): Promise<Piece[]> {
  const edges = [-Infinity, ...viewsMs.flatMap((atMs) => [atMs, atMs + 1]), toMs];
  const pieces: Piece[] = [];
  for (const [index, edgeMs] of edges.entries()) {
    const range = { fromMs: Math.max(fromMs, edgeMs), toMs: Math.min(toMs, edges[index + 1] ?? toMs) };
    if (range.fromMs >= range.toMs) continue;
    const said = await saidAt(past, range.fromMs);
    const viewMs = viewsMs.findLast((atMs) => atMs <= edgeMs);
    const seen = said.level === null || viewMs === undefined ? said : await saidAt(past, viewMs);
    pieces.push({ ...seen, ...range });
  }
  return pieces;
}

const msOf = (pieces: readonly Piece[], isSo: (piece: Piece) => boolean): number =>
  pieces.filter(isSo).reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);

function lanesAt(
  { members, levels, leaders }: StatusHistory,
  atMs: number,
): Pick<StateAtTime, 'level' | 'leader' | 'members'> {
  const at = <T extends { fromMs: number }>(lane: readonly T[]): T | undefined =>
    lane.findLast(({ fromMs }) => fromMs <= atMs);
  return {
    level: at(levels)?.level ?? null,
    leader: at(leaders)?.member ?? null,
    members: known(
      Object.entries(members).map(([name, lane]) => {
        const { ours: probe = 'absent', status = null } = at(lane) ?? {};
        return [name, { status, ours: probe }];
      }),
    ),
  };
}

function checkLanes(statusHistory: StatusHistory, pieces: readonly Piece[]): void {
  for (const { fromMs, level, leader, members } of pieces) {
    if (level !== null) expect(lanesAt(statusHistory, fromMs)).toEqual({ level, leader, members });
  }
}

/** A critical problem counts from its first evidence to its recovery, whatever the verdict showed then. */
function withCriticalProblems(pieces: readonly Piece[], statusHistory: StatusHistory): Piece[] {
  const critical = criticalPeriods(statusHistory);
  return pieces.flatMap((piece) => {
    const cuts = critical.flat().filter((ms) => ms > piece.fromMs && ms < piece.toMs);
    const edges = [piece.fromMs, ...cuts.toSorted((a, b) => a - b)];
    return edges.map((fromMs, index) => {
      const isCritical =
        piece.level !== null && critical.some(([start, end]) => start <= fromMs && fromMs < end);
      return {
        ...piece,
        fromMs,
        toMs: edges[index + 1] ?? piece.toMs,
        level: isCritical ? 'critical' : piece.level,
      };
    });
  });
}

const criticalPeriods = (statusHistory: StatusHistory): [fromMs: number, toMs: number][] =>
  problemsWithin(statusHistory, statusHistory.fromMs, statusHistory.toMs)
    .filter(({ level }) => level === 'critical')
    .map((each) => [Math.max(each.since.atMs, statusHistory.fromMs), knownUntil(each, statusHistory.toMs)]);

function checkSums(rangeHistory: RangeHistory, pieces: readonly Piece[], fromMs: number, toMs: number): void {
  const msAt = (level: string | null): number => msOf(pieces, (piece) => piece.level === level);
  const { cluster, members } = availability(rangeHistory.statusHistory, fromMs, toMs);
  expect(cluster).toMatchObject({
    levels: {
      ok: msAt('ok'),
      degraded: msAt('degraded'),
      critical: msAt('critical'),
      unknown: msAt('unknown'),
    },
    unrecordedMs: msAt(null),
  });

  const critical = summarize(rangeHistory, fromMs, toMs).filter(({ kind }) => kind === 'critical');
  expect(critical.reduce((sum, { ms }) => sum + (ms ?? 0), 0)).toBe(
    criticalPeriods(rangeHistory.statusHistory).reduce(
      (sum, [start, end]) => sum + Math.max(0, end - start),
      0,
    ),
  );

  const lanesAlone = availability({ ...rangeHistory.statusHistory, problems: [] }, fromMs, toMs);
  for (const { member, probe } of lanesAlone.members) {
    // A response counts only with a current member list.
    const [silent, wrong, answering] = ['silent', 'wrong', 'answering'].map((word) =>
      msOf(
        pieces,
        ({ members: { [member]: seen } }) =>
          seen?.ours === word && (word === 'silent' || seen.status !== null),
      ),
    );
    expect(probe).toMatchObject({ silent, wrong, answering });
  }

  for (const { member, probe, lxd } of members) {
    expect(lxd.offline).toBe(msOf(pieces, (piece) => piece.members[member]?.status === 'Offline'));
    // The probe decides, except where the cluster contradicts it or Rollcall has lost the whole cluster.
    const hasLostCluster = rangeHistory.statusHistory.problems?.some(
      ({ subject, level }) => subject.kind === 'cluster' && level === 'unknown',
    );
    const isDisputed = ({ members: { [member]: seen } }: Piece): boolean =>
      seen?.ours === 'silent' || seen?.ours === 'wrong'
        ? hasLostCluster === true || (seen.ours === 'wrong' && seen.status === null)
        : seen?.status === 'Offline' || seen?.status === null;
    const partitionedMs = msOf(
      pieces,
      ({ members: { [member]: seen } }) => seen?.status === 'Offline' && seen.ours !== 'silent',
    );
    for (const word of ['silent', 'wrong', 'answering'] as const) {
      const probed = pieces.filter((piece) => piece.members[member]?.ours === word);
      expect(probe[word]).toBeGreaterThanOrEqual(msOf(probed, (piece) => !isDisputed(piece)));
      expect(probe[word]).toBeLessThanOrEqual(
        msOf(probed, () => true) + (word === 'silent' ? partitionedMs : 0),
      );
    }
  }
}

type Ends = Readonly<{ start: StateAtTime; end: StateAtTime }>;

async function checkFile(found: ExportData, pieces: readonly Piece[], { start, end }: Ends): Promise<void> {
  const [first, last] = [pieces[0], pieces.at(-1)];
  if (first === undefined || last === undefined) throw new Error('the range is empty');
  const [{ fromMs }, { toMs }] = [first, last];
  const file = await incidentReport({
    ...found,
    fromMs,
    toMs,
    cluster: first.snapshot.cluster,
    zone: 'UTC',
    rollCallIntervalMs: first.snapshot.rollCallIntervalMs,
    probeIntervalMs: first.snapshot.probeIntervalMs,
    links: [],
    madeAtMs: toMs,
  });
  const [section = ''] = file.slice(file.indexOf('## Availability\n\n')).split('\n\n').slice(1);
  if (pieces.some(({ level }) => level !== null))
    for (const level of ['degraded', 'critical', 'unknown', null]) {
      const ms = msOf(pieces, (piece) => piece.level === level);
      const label = `${level === 'degraded' ? 'Degraded' : (level ?? 'no data')} for `;
      const bound =
        level === 'critical' && msOf(pieces, (piece) => (piece.level ?? 'unknown') === 'unknown') > 0;
      if (ms > 0) expect(section).toContain(label + (bound ? 'at least ' : '') + formatPreciseDuration(ms));
      else expect(section).not.toContain(label);
    }
  else expect(section).toBe('No data for this time range.');
  const rows = [start, end].map(({ moment, verdict: { level, sentence, quorum } }) =>
    moment.state === 'before'
      ? 'none | no data: the history starts later |'
      : `${level} | ${markdownText(sentence.startsWith('Quorum is lost') ? sentence : `${sentence} ${quorum.sentence}`)} |`,
  );
  expect(file.split('\n').filter((line) => rows.some((row) => line.endsWith(row)))).toHaveLength(2);
}

/** The export has a problem for every time at which `?at=` shows a critical cluster or an unreachable member. */
function checkOutage({ rangeHistory }: ExportData, pieces: readonly Piece[]): void {
  for (const { fromMs, toMs, level, members } of pieces) {
    const problems = problemsWithin(rangeHistory.statusHistory, fromMs, toMs);
    if (level === 'critical') expect(problems.map((each) => each.level)).toContain(level);
    for (const [name, { ours: probe }] of Object.entries(members))
      if (probe === 'silent')
        expect(problems.some(({ subject }) => (subject.member ?? name) === name)).toBe(true);
  }
}

/** The comparison must match `?at=` for the first and last times, even if they fall in a data gap. */
function checkComparison(pieces: readonly Piece[]): void {
  const recorded = pieces.filter(({ moment }) => moment.state !== 'before');
  const [a, b] = [recorded[0], recorded.at(-1)];
  if (a === undefined || b === undefined) return;
  const differences = compare(a, b, 'UTC');
  const at = (...path: string[]) => differences.find((each) => each.path.join('/') === path.join('/'));
  if (a.verdict.level !== b.verdict.level) {
    const said = ({ verdict: { level, sentence } }: StateAtTime): string =>
      `${LEVEL_STYLES[level].label}: ${sentence}`;
    expect(at('verdict')).toMatchObject({ before: said(a), after: said(b) });
  }
  for (const name of new Set([...Object.keys(a.members), ...Object.keys(b.members)])) {
    const [was, is] = [a.members[name], b.members[name]];
    const seen = [was, is]
      .map((words) => words?.ours)
      .filter((probe) => /answering|silent|wrong/u.test(probe ?? ''));
    if (seen.length === 2)
      expect(at('members', name, 'probe', 'state') !== undefined).toBe(seen[0] !== seen[1]);
    const [wasListed, isListed] = [a, b].map(({ snapshot: { members, parts } }) =>
      parts.members.observedAtMs === null ? null : members.some(({ server_name }) => server_name === name),
    );
    // If either member list is unknown, no member counts as added or removed.
    const cameOrWent = wasListed !== isListed && wasListed !== null && isListed !== null;
    expect(at('members', name) !== undefined).toBe(cameOrWent);
  }
}

const shares = fc.double({ min: 0, max: 1, noNaN: true });

// The timeout is meant for hangs. All cases in one test would need most of it on a busy machine.
const SEEDS = Array.from({ length: 10 }, (_, index) => index + 1);

it.each(SEEDS)(
  'the timeline, availability, export and comparison agree for any range, seed %i',
  async (seed) => {
    await fc.assert(
      fc.property(histories, fc.nat(8), shares, shares, async (history, restartAt, start, end) => {
        const runs = inTwoRuns(history, restartAt);
        const viewsMs = runs.flat().map(({ observedAtMs }) => observedAtMs);
        const [firstMs, lastMs] = [(viewsMs[0] ?? 0) - 1000, (viewsMs.at(-1) ?? 0) + 1];
        const atMs = (share: number): number => Math.floor(firstMs + share * (lastMs - firstMs));
        const [fromMs, toMs] = [atMs(Math.min(start, end)), atMs(Math.max(start, end))];
        fc.pre(fromMs < toMs && runs.length > 0);

        const { past, store } = await record(...runs);
        const pieces = await piecesOf(past, viewsMs, fromMs, toMs);
        const found = await collectExportData(
          { key: 'prod', history: past },
          store,
          { fromMs, toMs },
          lastMs,
        );
        if (!found.ok) throw new Error(found.error.message);
        const { rangeHistory } = found.value;
        checkLanes(rangeHistory.statusHistory, pieces);
        checkOutage(found.value, pieces);
        const counted = withCriticalProblems(pieces, rangeHistory.statusHistory);
        checkSums(rangeHistory, counted, fromMs, toMs);
        await checkFile(found.value, counted, {
          start: await saidAt(past, fromMs),
          end: await saidAt(past, toMs),
        });
        checkComparison(pieces);
      }),
      { seed, numRuns: 30 },
    );
  },
);
