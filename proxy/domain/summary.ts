/** Summarizes a time range in a few lines: outages, leader changes and actions. */
import type { Change, ChangeKind, RecordedChange } from '../wire/change.ts';
import { describeAction } from './action.ts';
import { describeChange } from './change.ts';
import { formatPreciseDuration } from './duration.ts';
import { instanceLabel } from './instance.ts';
import { MIGRATED, foldMoveOccurrences, instancesIn } from './instance-events.ts';
import { MAINTENANCE_PHASES } from './maintenance.ts';
import type { Note } from '../wire/history.ts';
import { DATA_GAP_LABELS } from '../wire/history-point.ts';
import type { Occurrence } from '../wire/occurrence.ts';
import type { StatusHistory } from '../wire/series.ts';
import { criticalHeadline, createSentenceLookup } from './level-sentences.ts';
import { type TimeInterval, intervalsOf, unrecordedIn } from './intervals.ts';
import { shapeOf } from './member-status.ts';
import type { ProblemPeriod } from '../wire/problem-period.ts';
import { durationWithin, problemPeriods } from './problem-periods.ts';
import { isUnrecordedGap } from './recording-gap.ts';

/** The history to summarize. Items outside the range are ignored. */
export type RangeHistory = {
  trails: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  notes: readonly Note[];
  /** The starts of problems that were already open before `changes` begins, if known. */
  openProblems?: readonly Change[];
};

/** Returns the pool, network and instance problems that overlap the range, oldest first. */
export const problemsIn = (
  { changes, openProblems = [] }: Pick<RangeHistory, 'changes' | 'openProblems'>,
  fromMs: number,
  toMs: number,
): ProblemPeriod[] => problemPeriods([...openProblems, ...changes], fromMs, toMs);

export type SummaryLineKind =
  | 'critical'
  | 'degraded'
  | 'unknown'
  | 'offline'
  | 'evacuated'
  | 'status'
  | 'silent'
  | 'wrong'
  | 'unavailable'
  | 'instance-problem'
  | 'restarts'
  | 'blind'
  | 'unrecorded'
  | 'leader'
  | 'actions'
  | 'evacuations'
  | 'restores'
  | 'joined'
  | 'left'
  | 'renamed'
  | 'changed'
  | 'failed-operations'
  | 'operations'
  | 'warnings'
  | 'events'
  | 'notes';

/** `ms` is the duration within the range, or null for instantaneous events. */
export type SummaryEntry = {
  kind: SummaryLineKind;
  text: string;
  members: string[];
  count: number;
  ms: number | null;
  /** Set for a pool, network or instance problem. The times span all of its occurrences. */
  period?: ProblemPeriod;
};

/**
 * Returns the summary lines, most important first. An empty list means that the time range has complete
 * history and no events.
 */
export function summarize(history: RangeHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { trails, changes, occurrences, notes } = history;
  const within = <T extends { atMs: number }>(items: readonly T[]): T[] =>
    items.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const changed = within(changes).toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const occurred = within(foldMoveOccurrences(occurrences));
  const members = memberLines(trails, fromMs, toMs);
  const levels = levelLines(trails, changes, fromMs, toMs);
  return [
    ...levels.critical,
    ...members.offline,
    ...members.wrong,
    ...members.silent,
    ...members.other,
    ...problemLines(problemsIn(history, fromMs, toMs), fromMs, Math.min(toMs, trails.nowMs)),
    ...dataGapLines(trails, fromMs, toMs),
    ...levels.unknown,
    ...levels.degraded,
    ...leaderLines(trails, changed, fromMs, toMs),
    ...members.evacuated,
    ...actionLines(occurred),
    ...evacuationLines(changed),
    ...moveLines(occurred),
    ...restartLines(changed),
    ...membershipLines(changed),
    ...operationLines(occurred),
    ...warningLines(occurred),
    ...changeLines(changed),
    ...eventLines(occurred),
    ...noteLines(notes, fromMs, toMs),
  ];
}

const times = (count: number): string => (count === 1 ? 'once' : `${count}x`);
const counted = (count: number, one: string): string => `${count} ${one}${count === 1 ? '' : 's'}`;

const MAX_NAMES = 5;

const uniqueOf = (names: readonly (string | null)[]): string[] => [
  ...new Set(names.flatMap((name) => (name === null || name === '' ? [] : name))),
];

/** Formats a list such as `node-1, node-2 and 7 more`. */
export function formatNameList(names: readonly string[]): string {
  if (names.length <= MAX_NAMES) return names.join(', ');
  return `${names.slice(0, MAX_NAMES - 1).join(', ')} and ${names.length - MAX_NAMES + 1} more`;
}

/** How often a state occurred, its total duration, and whether it lasted until the end of the range. */
type StateTotal = { count: number; ms: number; lasts: boolean };

/**
 * Totals the intervals by key. A state that is the same before and after a data gap counts as one occurrence.
 */
function totalsByKey<T>(
  intervals: readonly TimeInterval<T>[],
  keyOf: (value: T) => string | null,
): Map<string, StateTotal> {
  const runs = new Map<string, StateTotal>();
  let lastKey: string | null = null;
  for (const { fromMs, toMs, value } of intervals) {
    const key = value === null ? null : keyOf(value);
    for (const run of runs.values()) run.lasts = false;
    if (key === null) continue;
    const run = runs.get(key) ?? { count: 0, ms: 0, lasts: false };
    runs.set(key, {
      count: run.count + (key === lastKey ? 0 : 1),
      ms: run.ms + (toMs - fromMs),
      lasts: true,
    });
    lastKey = key;
  }
  return runs;
}

const ONGOING_SUFFIX = ', ongoing at the end';
const formatTotal = ({ count, ms, lasts }: StateTotal): string =>
  `${times(count)}, ${formatPreciseDuration(ms)}${lasts ? ONGOING_SUFFIX : ''}`;

const longestFirst = (lines: readonly SummaryEntry[]): SummaryEntry[] =>
  lines.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));

type MemberLines = Record<'offline' | 'evacuated' | 'other' | 'silent' | 'wrong', SummaryEntry[]>;

function memberLines(trails: StatusHistory, fromMs: number, toMs: number): MemberLines {
  const lines: MemberLines = { offline: [], evacuated: [], other: [], silent: [], wrong: [] };
  for (const [member, spans] of Object.entries(trails.members)) {
    const intervals = intervalsOf(spans, trails, fromMs, toMs);
    const line = (kind: SummaryLineKind, label: string, run: StateTotal): SummaryEntry => ({
      kind,
      text: `${label} ${formatTotal(run)}`,
      members: [member],
      count: run.count,
      ms: run.ms,
    });
    for (const [status, run] of totalsByKey(intervals, (span) => span.status)) {
      const shape = shapeOf(status);
      if (shape === 'online') continue;
      const into = shape === 'offline' || shape === 'evacuated' ? lines[shape] : lines.other;
      const kind = shape === 'offline' || shape === 'evacuated' ? shape : 'status';
      into.push(line(kind, `${member} ${status.toLowerCase()}`, run));
    }
    const probeTotals = totalsByKey(intervals, ({ ours }) =>
      ours === 'pending' || ours === 'unknown' ? null : ours,
    );
    const silent = probeTotals.get('silent');
    const wrong = probeTotals.get('wrong');
    if (silent !== undefined) lines.silent.push(line('silent', `${member} unreachable`, silent));
    if (wrong !== undefined) lines.wrong.push(line('wrong', `unexpected response from ${member}`, wrong));
  }
  return {
    offline: longestFirst(lines.offline),
    evacuated: longestFirst(lines.evacuated),
    other: longestFirst(lines.other),
    silent: longestFirst(lines.silent),
    wrong: longestFirst(lines.wrong),
  };
}

/** Returns one line for each subject and kind of problem, pools and networks first. */
function problemLines(periods: readonly ProblemPeriod[], fromMs: number, toMs: number): SummaryEntry[] {
  const lines = [...Map.groupBy(periods, ({ text }) => text).values()].flatMap((group): SummaryEntry[] => {
    const [first, last] = [group[0], group.at(-1)];
    if (first === undefined || last === undefined) return [];
    const { kind, text, member } = first;
    const ms = group.reduce((sum, period) => sum + durationWithin(period, fromMs, toMs), 0);
    const total = formatTotal({ count: group.length, ms, lasts: last.toMs === null });
    const detail = last.detail === null ? '' : ` (${last.detail.replace(/\.$/, '')})`;
    return [
      {
        kind: kind === 'instance' ? 'instance-problem' : 'unavailable',
        text: `${text.charAt(0).toLowerCase()}${text.slice(1)} ${total}${detail}`,
        members: uniqueOf([member]),
        count: group.length,
        ms,
        period: { ...first, toMs: last.toMs },
      },
    ];
  });
  return (['unavailable', 'instance-problem'] as const).flatMap((wanted) =>
    longestFirst(lines.filter(({ kind }) => kind === wanted)),
  );
}

/** Shorter periods are omitted, because the state is always briefly unknown after the proxy starts. */
const MIN_REPORTED_MS = 1000;

function levelLines(
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): Record<'critical' | 'degraded' | 'unknown', SummaryEntry[]> {
  const intervals = intervalsOf(trails.levels, trails, fromMs, toMs);
  const runs = totalsByKey(intervals, ({ level }) => level);
  const of = (level: 'degraded' | 'unknown'): SummaryEntry[] => {
    const run = runs.get(level);
    if (run === undefined || (level === 'unknown' && run.ms < MIN_REPORTED_MS)) return [];
    const text = `cluster ${level} ${formatTotal(run)}`;
    return [{ kind: level, text, members: [], count: run.count, ms: run.ms }];
  };
  return {
    critical: criticalLines(intervals, trails, changes, fromMs, toMs),
    degraded: of('degraded'),
    unknown: of('unknown'),
  };
}

type LevelInterval = TimeInterval<StatusHistory['levels'][number]>;

/**
 * Returns one summary line for each cause of a critical state, naming the members that were unreachable at
 * the time.
 */
function criticalLines(
  intervals: readonly LevelInterval[],
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const sentenceAt = createSentenceLookup(trails, changes);
  const reasonAt = (atMs: number): string => criticalHeadline(sentenceAt(atMs, 'critical'));
  const runs = totalsByKey(intervals, (span) => (span.level === 'critical' ? reasonAt(span.fromMs) : null));
  return [...runs].map(([reason, run]) => {
    const during = intervals.filter(
      ({ value }) => value?.level === 'critical' && reasonAt(value.fromMs) === reason,
    );
    const silent = Object.entries(trails.members).flatMap(([member, spans]) => {
      const isSilent = intervalsOf(spans, trails, fromMs, toMs).some(
        (own) =>
          own.value?.ours === 'silent' &&
          during.some((each) => own.fromMs < each.toMs && own.toMs > each.fromMs),
      );
      return isSilent ? [member] : [];
    });
    const who = silent.length === 0 ? '' : `; ${formatNameList(silent)} unreachable`;
    const often = run.count === 1 ? '' : `${times(run.count)}, `;
    const text = `${reason} ${often}for ${formatPreciseDuration(run.ms)}${run.lasts ? ONGOING_SUFFIX : ''}${who}`;
    return { kind: 'critical', text, members: silent, count: run.count, ms: run.ms };
  });
}

function dataGapLines(trails: StatusHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { firstMs, blind } = trails;
  const gaps = unrecordedIn(trails, fromMs, toMs);
  const ms = gaps.reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
  const endMs = Math.min(toMs, trails.nowMs);
  const beforeMs = Math.max(0, Math.min(firstMs ?? Infinity, endMs) - fromMs);
  const lines: SummaryEntry[] = [];
  const startMs = Math.max(fromMs, firstMs ?? Infinity);
  const touched = blind
    .filter(isUnrecordedGap)
    .filter((gap) => gap.fromMs < endMs && (gap.toMs ?? Infinity) > startMs);
  if (ms > beforeMs && touched.length > 0) {
    const causes = uniqueOf(touched.map(({ cause }) => DATA_GAP_LABELS[cause])).join('; ');
    const text = `no data for ${formatPreciseDuration(ms - beforeMs)}: ${causes}`;
    lines.push({ kind: 'blind', text, members: [], count: touched.length, ms: ms - beforeMs });
  }
  if (beforeMs >= MIN_REPORTED_MS) {
    const text = `no data for ${formatPreciseDuration(beforeMs)}: recording had not started`;
    lines.push({ kind: 'unrecorded', text, members: [], count: 1, ms: beforeMs });
  }
  return lines;
}

/** Summarizes leader changes. Renaming the current leader does not count as one. */
function leaderLines(
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const renamed = new Set(
    changes.flatMap(({ kind, before, after }) =>
      kind === 'member-renamed' ? [JSON.stringify([before, after])] : [],
    ),
  );
  const leaders = intervalsOf(trails.leaders, trails, fromMs, toMs)
    .flatMap(({ value }) => value?.member ?? [])
    .filter((name, index, all) => name !== all[index - 1]);
  const moves = leaders.slice(1).flatMap((to, index) => {
    const from = leaders[index];
    return from === undefined || renamed.has(JSON.stringify([from, to])) ? [] : [{ from, to }];
  });
  const [first, last] = [moves[0], moves.at(-1)];
  if (first === undefined || last === undefined) return [];
  const text =
    first.from === last.to
      ? `leader changed ${times(moves.length)}, back to ${last.to}`
      : `leader changed ${times(moves.length)}, from ${first.from} to ${last.to}`;
  const members = uniqueOf(moves.flatMap(({ from, to }) => [from, to]));
  return [{ kind: 'leader', text, members, count: moves.length, ms: null }];
}

/** Returns one line for a list of instantaneous events, or no line if the list is empty. */
function countLine(
  kind: SummaryLineKind,
  of: readonly { member: string | null }[],
  label: (count: number, names: string) => string,
): SummaryEntry[] {
  if (of.length === 0) return [];
  const members = uniqueOf(of.map(({ member }) => member));
  return [{ kind, text: label(of.length, formatNameList(members)), members, count: of.length, ms: null }];
}

const colon = (names: string): string => (names === '' ? '' : `: ${names}`);

/** Actions are listed individually up to this limit. The rest are only counted. */
const MAX_ACTIONS = 20;

function actionLines(occurrences: readonly Occurrence[]): SummaryEntry[] {
  const actions = occurrences.filter((each) => each.kind === 'action').toSorted((a, b) => a.atMs - b.atMs);
  const line = (text: string, of: typeof actions): SummaryEntry => ({
    kind: 'actions',
    text,
    members: uniqueOf(of.map(({ member }) => member)),
    count: of.length,
    ms: null,
  });
  const others = actions.slice(MAX_ACTIONS);
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => line(describeAction(each.action), [each])),
    ...(others.length === 0 ? [] : [line(counted(others.length, 'more operator action'), others)]),
  ];
}

function evacuationLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const phases = new Map<string | null, string | null>();
  const transitions = changes.flatMap(({ kind, member, before, after }) => {
    if (kind === 'maintenance') phases.set(member, after);
    if (kind !== 'status' || before === null || after === null) return [];
    // A failed evacuation sets the member back to Online. Do not count that as a restore.
    if (after === 'Online' && phases.get(member) === MAINTENANCE_PHASES.evacuate.running) return [];
    return [{ member, was: shapeOf(before), is: shapeOf(after) }];
  });
  const evacuations = transitions.filter(({ was, is }) => was !== 'evacuated' && is === 'evacuated');
  const restores = transitions.filter(({ was, is }) => was === 'evacuated' && is === 'online');
  return [
    ...countLine('evacuations', evacuations, (count, names) => counted(count, 'evacuation') + colon(names)),
    ...countLine('restores', restores, (count, names) => counted(count, 'restore') + colon(names)),
  ];
}

function moveLines(occurrences: readonly Occurrence[]): SummaryEntry[] {
  const events = occurrences.filter((each) => each.kind === 'lifecycle');
  const moves = events.filter(({ event }) => event.action === MIGRATED);
  const all = instancesIn(events.map(({ event }) => event));
  const labels = instancesIn(moves.map(({ event }) => event)).map((each) => instanceLabel(each, all));
  return countLine(
    'events',
    moves,
    (count) => counted(count, 'instance move') + colon(formatNameList(labels)),
  );
}

function restartLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const of = (wanted: ChangeKind, noun: string): SummaryEntry[] =>
    countLine(
      'restarts',
      changes.filter(({ kind }) => kind === wanted),
      (count, names) => counted(count, noun) + colon(names),
    );
  return [...of('reboot', 'reboot'), ...of('daemon-restart', 'daemon restart')];
}

function membershipLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const of = (wanted: ChangeKind): RecordedChange[] => changes.filter(({ kind }) => kind === wanted);
  return [
    ...countLine('joined', of('member-added'), (_count, names) => `${names} joined the cluster`),
    ...countLine('left', of('member-removed'), (_count, names) => `${names} left the cluster`),
    ...of('member-renamed').flatMap((change) =>
      countLine('renamed', [change], (_count, name) => `${change.before ?? '?'} renamed to ${name}`),
    ),
  ];
}

/** The kinds of change that have no summary line of their own, most important first. */
const OTHER_KINDS: readonly (readonly [kind: ChangeKind, words: string])[] = [
  ['roles', 'roles'],
  ['version', 'version'],
  ['kernel', 'kernel'],
  ['failure-domain', 'failure domain'],
  ['groups', 'groups'],
  ['cluster-groups', 'cluster groups'],
  ['config', 'config'],
  ['url', 'address'],
  ['architecture', 'architecture'],
  ['description', 'description'],
  ['certificate', 'cluster certificate'],
  ['pin', 'pinned certificate'],
  ['part', 'data availability'],
  ['message', 'message'],
];

const changeLines = (changes: readonly RecordedChange[]): SummaryEntry[] =>
  OTHER_KINDS.flatMap(([kind, label]) => {
    const matching = changes.filter((change) => change.kind === kind);
    const [only, ...more] = matching;
    return countLine('changed', matching, (count, names) => {
      if (only === undefined || more.length > 0) return `${label} changed ${times(count)}${colon(names)}`;
      return only.member === null ? describeChange(only) : `${only.member}: ${describeChange(only)}`;
    });
  });

const FAILURE = 400;
const CANCELLED = 401;

function operationLines(occurrences: readonly Occurrence[]): SummaryEntry[] {
  const ended = occurrences.filter((each) => each.kind === 'operation');
  const of = (wanted: (code: number) => boolean) =>
    ended.filter(({ operation }) => wanted(operation.status_code));
  const failed = of((code) => code >= FAILURE && code !== CANCELLED);
  const details = formatNameList(uniqueOf(failed.map(({ operation }) => operation.description)));
  return [
    ...countLine(
      'failed-operations',
      failed,
      (count) => `${counted(count, 'operation')} failed${colon(details)}`,
    ),
    ...countLine(
      'operations',
      of((code) => code === CANCELLED),
      (count) => `${counted(count, 'operation')} ${count === 1 ? 'was' : 'were'} canceled`,
    ),
    ...countLine(
      'operations',
      of((code) => code < FAILURE),
      (count) => `${counted(count, 'operation')} ended`,
    ),
  ];
}

function warningLines(occurrences: readonly Occurrence[]): SummaryEntry[] {
  const warnings = occurrences.filter((each) => each.kind === 'warning');
  return (['began', 'ended'] as const).flatMap((phase) => {
    const matching = warnings.filter((each) => each.phase === phase);
    const details = formatNameList(uniqueOf(matching.map(({ warning }) => warning.type)));
    return countLine(
      'warnings',
      matching,
      (count) => `${counted(count, 'warning')} ${phase}${colon(details)}`,
    );
  });
}

const eventLines = (occurrences: readonly Occurrence[]): SummaryEntry[] =>
  countLine(
    'events',
    occurrences.filter((each) => each.kind === 'lifecycle' && each.event.action !== MIGRATED),
    (count) => counted(count, 'lifecycle event'),
  );

/** Returns a summary line with the number of notes that overlap the time range. */
function noteLines(notes: readonly Note[], fromMs: number, toMs: number): SummaryEntry[] {
  const overlapping = notes.filter(
    (note) =>
      !note.deleted &&
      note.fromMs < toMs &&
      (note.fromMs >= fromMs || (note.toMs !== null && note.toMs > fromMs)),
  );
  return countLine(
    'notes',
    overlapping.map(() => ({ member: null })),
    (count) => counted(count, 'note'),
  );
}
