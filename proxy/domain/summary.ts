/** Summarizes a time range in a few lines: outages, leader changes and actions. */
import type { ChangeKind, RecordedChange } from '../wire/change.ts';
import { describeAction } from './action.ts';
import { describeChange } from './change.ts';
import { formatMeasured } from './duration.ts';
import { instanceLabel } from './instance.ts';
import { MIGRATED, foldMoveOccurrences, instancesIn } from './instance-events.ts';
import { MAINTENANCE_PHASES } from './maintenance.ts';
import type { Note } from '../wire/history.ts';
import { BLIND_CAUSE_WORDS } from '../wire/moment.ts';
import type { Occurrence } from '../wire/occurrence.ts';
import type { Trails } from '../wire/series.ts';
import { criticalWords, sentencesOf } from './level-sentences.ts';
import { type Stretch, stretchesOf, unrecordedIn } from './stretches.ts';
import { shapeOf } from './witness.ts';
import { sawNothing } from './recording-gap.ts';

/** The history to summarize. Items outside the range are ignored. */
export type Happenings = {
  trails: Trails;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  notes: readonly Note[];
};

export type LineKind =
  | 'critical'
  | 'degraded'
  | 'unknown'
  | 'offline'
  | 'evacuated'
  | 'status'
  | 'silent'
  | 'wrong'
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
export type Line = {
  kind: LineKind;
  text: string;
  members: string[];
  count: number;
  ms: number | null;
};

/**
 * Returns the most important lines first. An empty list means that the range was fully recorded and had no
 * events.
 */
export function summarise(
  { trails, changes, occurrences, notes }: Happenings,
  fromMs: number,
  toMs: number,
): Line[] {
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
    ...blindLines(trails, fromMs, toMs),
    ...levels.unknown,
    ...levels.degraded,
    ...leaderLines(trails, changed, fromMs, toMs),
    ...members.evacuated,
    ...actionLines(occurred),
    ...evacuationLines(changed),
    ...moveLines(occurred),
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
export function listed(names: readonly string[]): string {
  if (names.length <= MAX_NAMES) return names.join(', ');
  return `${names.slice(0, MAX_NAMES - 1).join(', ')} and ${names.length - MAX_NAMES + 1} more`;
}

/** How often a state occurred, its total duration, and whether it lasted until the end of the range. */
type Run = { count: number; ms: number; lasts: boolean };

/**
 * Totals the intervals by key. A state that is the same before and after a data gap counts as one occurrence.
 */
function runsOf<T>(stretches: readonly Stretch<T>[], wordOf: (value: T) => string | null): Map<string, Run> {
  const runs = new Map<string, Run>();
  let lastWord: string | null = null;
  for (const { fromMs, toMs, value } of stretches) {
    const word = value === null ? null : wordOf(value);
    for (const run of runs.values()) run.lasts = false;
    if (word === null) continue;
    const run = runs.get(word) ?? { count: 0, ms: 0, lasts: false };
    runs.set(word, {
      count: run.count + (word === lastWord ? 0 : 1),
      ms: run.ms + (toMs - fromMs),
      lasts: true,
    });
    lastWord = word;
  }
  return runs;
}

const STILL = ', ongoing at the end';
const lasting = ({ count, ms, lasts }: Run): string =>
  `${times(count)}, ${formatMeasured(ms)}${lasts ? STILL : ''}`;

const longestFirst = (lines: readonly Line[]): Line[] => lines.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));

type MemberLines = Record<'offline' | 'evacuated' | 'other' | 'silent' | 'wrong', Line[]>;

function memberLines(trails: Trails, fromMs: number, toMs: number): MemberLines {
  const lines: MemberLines = { offline: [], evacuated: [], other: [], silent: [], wrong: [] };
  for (const [member, spans] of Object.entries(trails.members)) {
    const stretches = stretchesOf(spans, trails, fromMs, toMs);
    const line = (kind: LineKind, words: string, run: Run): Line => ({
      kind,
      text: `${words} ${lasting(run)}`,
      members: [member],
      count: run.count,
      ms: run.ms,
    });
    for (const [status, run] of runsOf(stretches, (span) => span.status)) {
      const shape = shapeOf(status);
      if (shape === 'online') continue;
      const into = shape === 'offline' || shape === 'evacuated' ? lines[shape] : lines.other;
      const kind = shape === 'offline' || shape === 'evacuated' ? shape : 'status';
      into.push(line(kind, `${member} ${status.toLowerCase()}`, run));
    }
    const seen = runsOf(stretches, ({ ours }) => (ours === 'pending' || ours === 'unknown' ? null : ours));
    const silent = seen.get('silent');
    const wrong = seen.get('wrong');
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

/** Shorter periods are omitted, because the state is always briefly unknown after the proxy starts. */
const WORTH_TELLING_MS = 1000;

function levelLines(
  trails: Trails,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): Record<'critical' | 'degraded' | 'unknown', Line[]> {
  const stretches = stretchesOf(trails.levels, trails, fromMs, toMs);
  const runs = runsOf(stretches, ({ level }) => level);
  const of = (level: 'degraded' | 'unknown'): Line[] => {
    const run = runs.get(level);
    if (run === undefined || (level === 'unknown' && run.ms < WORTH_TELLING_MS)) return [];
    const text = `cluster ${level} ${lasting(run)}`;
    return [{ kind: level, text, members: [], count: run.count, ms: run.ms }];
  };
  return {
    critical: criticalLines(stretches, trails, changes, fromMs, toMs),
    degraded: of('degraded'),
    unknown: of('unknown'),
  };
}

type LevelStretch = Stretch<Trails['levels'][number]>;

/** Returns one line per cause, with the members that were unreachable at the time. */
function criticalLines(
  stretches: readonly LevelStretch[],
  trails: Trails,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): Line[] {
  const sentenceAt = sentencesOf(trails, changes);
  const reasonAt = (atMs: number): string => criticalWords(sentenceAt(atMs, 'critical'));
  const runs = runsOf(stretches, (span) => (span.level === 'critical' ? reasonAt(span.fromMs) : null));
  return [...runs].map(([reason, run]) => {
    const during = stretches.filter(
      ({ value }) => value?.level === 'critical' && reasonAt(value.fromMs) === reason,
    );
    const silent = Object.entries(trails.members).flatMap(([member, spans]) => {
      const isSilent = stretchesOf(spans, trails, fromMs, toMs).some(
        (own) =>
          own.value?.ours === 'silent' &&
          during.some((each) => own.fromMs < each.toMs && own.toMs > each.fromMs),
      );
      return isSilent ? [member] : [];
    });
    const who = silent.length === 0 ? '' : `; ${listed(silent)} unreachable`;
    const often = run.count === 1 ? '' : `${times(run.count)}, `;
    const text = `${reason} ${often}for ${formatMeasured(run.ms)}${run.lasts ? STILL : ''}${who}`;
    return { kind: 'critical', text, members: silent, count: run.count, ms: run.ms };
  });
}

function blindLines(trails: Trails, fromMs: number, toMs: number): Line[] {
  const { firstMs, blind } = trails;
  const spots = unrecordedIn(trails, fromMs, toMs);
  const ms = spots.reduce((sum, spot) => sum + spot.toMs - spot.fromMs, 0);
  const endMs = Math.min(toMs, trails.nowMs);
  const beforeMs = Math.max(0, Math.min(firstMs ?? Infinity, endMs) - fromMs);
  const lines: Line[] = [];
  const startMs = Math.max(fromMs, firstMs ?? Infinity);
  const touched = blind
    .filter(sawNothing)
    .filter((spot) => spot.fromMs < endMs && (spot.toMs ?? Infinity) > startMs);
  if (ms > beforeMs && touched.length > 0) {
    const causes = uniqueOf(touched.map(({ cause }) => BLIND_CAUSE_WORDS[cause])).join('; ');
    const text = `no data for ${formatMeasured(ms - beforeMs)}: ${causes}`;
    lines.push({ kind: 'blind', text, members: [], count: touched.length, ms: ms - beforeMs });
  }
  if (beforeMs >= WORTH_TELLING_MS) {
    const text = `no data for ${formatMeasured(beforeMs)}: recording had not started`;
    lines.push({ kind: 'unrecorded', text, members: [], count: 1, ms: beforeMs });
  }
  return lines;
}

/** Renaming the leader is not a leader change. */
function leaderLines(
  trails: Trails,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): Line[] {
  const renamed = new Set(
    changes.flatMap(({ kind, before, after }) =>
      kind === 'member-renamed' ? [JSON.stringify([before, after])] : [],
    ),
  );
  const leaders = stretchesOf(trails.leaders, trails, fromMs, toMs)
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
function momentLine(
  kind: LineKind,
  of: readonly { member: string | null }[],
  words: (count: number, names: string) => string,
): Line[] {
  if (of.length === 0) return [];
  const members = uniqueOf(of.map(({ member }) => member));
  return [{ kind, text: words(of.length, listed(members)), members, count: of.length, ms: null }];
}

const colon = (names: string): string => (names === '' ? '' : `: ${names}`);

/** Actions are listed individually up to this limit. The rest are only counted. */
const MAX_ACTIONS = 20;

function actionLines(occurrences: readonly Occurrence[]): Line[] {
  const actions = occurrences.filter((each) => each.kind === 'action').toSorted((a, b) => a.atMs - b.atMs);
  const line = (text: string, of: typeof actions): Line => ({
    kind: 'actions',
    text,
    members: uniqueOf(of.map(({ member }) => member)),
    count: of.length,
    ms: null,
  });
  const others = actions.slice(MAX_ACTIONS);
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => line(describeAction(each.action), [each])),
    ...(others.length === 0 ? [] : [line(`${counted(others.length, 'more operator action')}`, others)]),
  ];
}

function evacuationLines(changes: readonly RecordedChange[]): Line[] {
  const phases = new Map<string | null, string | null>();
  const turned = changes.flatMap(({ kind, member, before, after }) => {
    if (kind === 'maintenance') phases.set(member, after);
    if (kind !== 'status' || before === null || after === null) return [];
    // A failing evacuation sets the member Online again, which is not a restore.
    if (after === 'Online' && phases.get(member) === MAINTENANCE_PHASES.evacuate.running) return [];
    return [{ member, was: shapeOf(before), is: shapeOf(after) }];
  });
  const evacuations = turned.filter(({ was, is }) => was !== 'evacuated' && is === 'evacuated');
  const restores = turned.filter(({ was, is }) => was === 'evacuated' && is === 'online');
  return [
    ...momentLine('evacuations', evacuations, (count, names) => counted(count, 'evacuation') + colon(names)),
    ...momentLine('restores', restores, (count, names) => counted(count, 'restore') + colon(names)),
  ];
}

function moveLines(occurrences: readonly Occurrence[]): Line[] {
  const events = occurrences.filter((each) => each.kind === 'lifecycle');
  const moves = events.filter(({ event }) => event.action === MIGRATED);
  const all = instancesIn(events.map(({ event }) => event));
  const labels = instancesIn(moves.map(({ event }) => event)).map((each) => instanceLabel(each, all));
  return momentLine('events', moves, (count) => counted(count, 'instance move') + colon(listed(labels)));
}

function membershipLines(changes: readonly RecordedChange[]): Line[] {
  const of = (wanted: ChangeKind): RecordedChange[] => changes.filter(({ kind }) => kind === wanted);
  return [
    ...momentLine('joined', of('member-added'), (_count, names) => `${names} joined the cluster`),
    ...momentLine('left', of('member-removed'), (_count, names) => `${names} left the cluster`),
    ...of('member-renamed').flatMap((change) =>
      momentLine('renamed', [change], (_count, name) => `${change.before ?? '?'} renamed to ${name}`),
    ),
  ];
}

/** Change kinds that have no dedicated line, most important first. */
const OTHER_KINDS: readonly (readonly [kind: ChangeKind, words: string])[] = [
  ['roles', 'roles'],
  ['version', 'version'],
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

const changeLines = (changes: readonly RecordedChange[]): Line[] =>
  OTHER_KINDS.flatMap(([kind, words]) => {
    const those = changes.filter((change) => change.kind === kind);
    const [only, ...more] = those;
    return momentLine('changed', those, (count, names) => {
      if (only === undefined || more.length > 0) return `${words} changed ${times(count)}${colon(names)}`;
      return only.member === null ? describeChange(only) : `${only.member}: ${describeChange(only)}`;
    });
  });

const FAILURE = 400;
const CANCELLED = 401;

function operationLines(occurrences: readonly Occurrence[]): Line[] {
  const ended = occurrences.filter((each) => each.kind === 'operation');
  const of = (wanted: (code: number) => boolean) =>
    ended.filter(({ operation }) => wanted(operation.status_code));
  const failed = of((code) => code >= FAILURE && code !== CANCELLED);
  const what = listed(uniqueOf(failed.map(({ operation }) => operation.description)));
  return [
    ...momentLine(
      'failed-operations',
      failed,
      (count) => `${counted(count, 'operation')} failed${colon(what)}`,
    ),
    ...momentLine(
      'operations',
      of((code) => code === CANCELLED),
      (count) => `${counted(count, 'operation')} ${count === 1 ? 'was' : 'were'} canceled`,
    ),
    ...momentLine(
      'operations',
      of((code) => code < FAILURE),
      (count) => `${counted(count, 'operation')} ended`,
    ),
  ];
}

function warningLines(occurrences: readonly Occurrence[]): Line[] {
  const warnings = occurrences.filter((each) => each.kind === 'warning');
  return (['began', 'ended'] as const).flatMap((phase) => {
    const those = warnings.filter((each) => each.phase === phase);
    const what = listed(uniqueOf(those.map(({ warning }) => warning.type)));
    return momentLine('warnings', those, (count) => `${counted(count, 'warning')} ${phase}${colon(what)}`);
  });
}

const eventLines = (occurrences: readonly Occurrence[]): Line[] =>
  momentLine(
    'events',
    occurrences.filter((each) => each.kind === 'lifecycle' && each.event.action !== MIGRATED),
    (count) => counted(count, 'lifecycle event'),
  );

/** Counts the notes whose time or time range overlaps the range. */
function noteLines(notes: readonly Note[], fromMs: number, toMs: number): Line[] {
  const there = notes.filter(
    (note) =>
      !note.deleted &&
      note.fromMs < toMs &&
      (note.fromMs >= fromMs || (note.toMs !== null && note.toMs > fromMs)),
  );
  return momentLine(
    'notes',
    there.map(() => ({ member: null })),
    (count) => counted(count, 'note'),
  );
}
