/** Builds a digest from what has been read. It chooses the lines of all clusters, and counts the rest. */

import { createMatcher, timeOfGroup } from '#core/domain/activity/entries/rows.ts';
import { describeRoutine } from '#core/domain/activity/entries/sentence.ts';
import { OTHER_TOPIC } from '#core/domain/briefing/notices.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { highest } from '#core/domain/resources/top-user.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { listOf, pathOf, sentence } from '#core/domain/text/parts.ts';
import { formatCount } from '#core/domain/text/quantities.ts';
import { ACTIVITY_KINDS } from '#core/wire/activity-kinds.ts';
import type { ActivityKind } from '#core/wire/activity.ts';
import { type Digest, DigestEvent, type DigestFinding, type DigestPart } from '#core/wire/digest.ts';
import { type DigestRow, describeRow, listRows } from './events.ts';
import { doubtsOf, findingsOf } from './findings.ts';
import type { ClusterFacts } from './read.ts';
import { type FindingCandidate, noticeLines } from './reported.ts';

const MAX_FINDINGS = 6;
const MAX_MORE_FINDINGS = 50;
const MAX_EVENTS = 8;

/** The turn in which each topic gets its first line. It gets another in each later turn. */
const FIRST_TURNS: Readonly<Record<DigestEvent['kind'], number>> = {
  incident: 0,
  failed: 0,
  deleted: 0,
  'data-removed': 0,
  'less-protection': 0,
  access: 0,
  gap: 1,
  stopped: 2,
  membership: 2,
  edit: 2,
  reboot: 2,
  upgrade: 2,
};

const NOUNS: Readonly<Record<Exclude<ActivityKind, 'routine'>, readonly [one: string, many: string]>> = {
  failed: ['failure', 'failures'],
  'data-removed': ['removal of data', 'removals of data'],
  'less-protection': ['loss of protection', 'losses of protection'],
  access: ['change of access', 'changes of access'],
  edit: ['edit', 'edits'],
  'start-stop': ['start or stop', 'starts and stops'],
  host: ['host event', 'host events'],
  other: ['other event', 'other events'],
};

/** `atMs` is the time of the links. It is null for the live pages. */
export type DigestScope = {
  fromMs: number;
  toMs: number;
  atMs: number | null;
  projects: readonly string[] | null;
};

/** Takes from each list in turn, so that many lines of one kind cannot hide another kind. */
function inTurns<T>(lists: readonly (readonly T[])[]): T[] {
  return lists
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .toSorted((a, b) => a.turn - b.turn)
    .map(({ item }) => item);
}

const nameOf = ({ snapshot }: ClusterFacts): string => snapshot.cluster.name;

function worthALook(all: readonly ClusterFacts[], { projects }: DigestScope): Digest['worthALook'] {
  const byCluster = all.map((facts) => findingsOf(facts, projects));
  const notices = inTurns(all.map((facts) => noticeLines(facts, projects))).toSorted(
    (a, b) =>
      Number(a.topic === OTHER_TOPIC) - Number(b.topic === OTHER_TOPIC) ||
      (a.expiresAtMs ?? 0) - (b.expiresAtMs ?? 0),
  );
  const kinds: FindingCandidate[][] = [
    ...Map.groupBy(notices, ({ code }) => code).values(),
    ...(byCluster[0] ?? []).map((_, kind) => inTurns(byCluster.map((lists) => lists[kind] ?? []))),
  ];
  const ranked = inTurns(kinds);
  const chosen = new Set(ranked.slice(0, MAX_FINDINGS));
  const next = new Set(ranked.slice(MAX_FINDINGS, MAX_FINDINGS + MAX_MORE_FINDINGS));
  const rest = Map.groupBy(
    ranked.slice(chosen.size + next.size),
    ({ cluster, others }) => `${others.noun} ${cluster}`,
  );
  const counts = [...rest.values()].flatMap(([first, ...more]) => {
    const facts = all.find(({ key }) => key === first?.cluster);
    if (first === undefined || facts === undefined) return [];
    const place = all.length > 1 ? ` in ${nameOf(facts)}` : '';
    return { text: counted(more.length + 1, `more ${first.others.noun}`) + place, path: first.others.path };
  });
  const doubts = Map.groupBy(
    all.flatMap((facts) => doubtsOf(facts).map((clause) => ({ clause, name: nameOf(facts) }))),
    ({ clause }) => clause,
  );
  const clauses = Array.from(doubts, ([clause, own]) =>
    own.length === all.length ? clause : `${clause} for ${nameList(own.map(({ name }) => name))}`,
  ).join(', and ');
  const notes: DigestPart[][] = counts.length === 0 ? [] : [sentence`Also ${listOf(counts)}.`];
  if (clauses !== '')
    notes.push(
      chosen.size === 0
        ? sentence`Nothing so far, but ${clauses}.`
        : sentence`This may be incomplete: ${clauses}.`,
    );
  else if (chosen.size === 0) notes.push(sentence`Nothing needs a look.`);
  const inOrder = (some: ReadonlySet<unknown>): DigestFinding[] =>
    kinds
      .flat()
      .filter((each) => some.has(each))
      .map(({ others: _others, code: _code, expiresAtMs: _expiresAtMs, ...line }) => line);
  return { lines: inOrder(chosen), more: inOrder(next), count: ranked.length, notes };
}

/** Takes turns, so that many lines of one topic cannot hide another. */
function chooseRows(rows: readonly DigestRow[]): Map<DigestRow, DigestEvent['kind']> {
  // The latest incident is always listed, however small it was.
  const latest = highest(rows, ({ topic, group }) => (topic === 'incident' ? timeOfGroup(group) : 0));
  const ranked = rows.toSorted((a, b) => Number(b === latest) - Number(a === latest) || a.rank - b.rank);
  const turns = DigestEvent.shape.kind.options.flatMap((topic) =>
    ranked
      .filter((row) => row.topic === topic)
      .map((row, index) => ({ row, topic, turn: FIRST_TURNS[topic] + index })),
  );
  const chosen = turns.toSorted((a, b) => a.turn - b.turn).slice(0, MAX_EVENTS);
  return new Map(chosen.map(({ row, topic }) => [row, topic]));
}

function happened(
  all: readonly ClusterFacts[],
  { fromMs, toMs, atMs, projects }: DigestScope,
): Digest['happened'] {
  const rows = all.flatMap((facts) => listRows(facts, projects));
  const chosen = chooseRows(rows);
  const [only] = all.length === 1 ? all : [];
  /** The page has exactly the rows that are counted. */
  const link = (text: string, kind: ActivityKind, except: readonly DigestRow[] = []): DigestPart => ({
    text,
    path: pathOf(only ? ['clusters', only.key, 'activity'] : ['activity'], {
      from: fromMs,
      to: toMs + 1,
      kind,
      except: except.map(({ group }) => group[0].id).join() || null,
      cluster: only ? null : all.map(({ key }) => key).join(),
      project: projects?.join() ?? null,
      at: atMs,
    }),
  });
  const matches = createMatcher({ projects: projects ?? undefined });
  // The failure of a host can concern a team, although the filter for its projects does not find it.
  const { found = [], ofHosts = [] } = Object.groupBy(rows, ({ group }) =>
    matches(group[0]) ? 'found' : 'ofHosts',
  );
  const counts = ACTIVITY_KINDS.flatMap((kind) => {
    const own = found.filter(({ group }) => group[0].kind === kind);
    const named = own.filter((row) => chosen.has(row));
    const count = own.length - named.length;
    return kind === 'routine' || count === 0
      ? []
      : link(`${formatCount(count)} ${NOUNS[kind][count === 1 ? 0 : 1]}`, kind, named);
  });
  const unnamed = ofHosts.filter((row) => !chosen.has(row)).length;
  if (unnamed > 0) counts.push({ text: counted(unnamed, 'incident'), path: pathOf(['incidents']) });
  const routine = all.flatMap(({ activity }) => activity.routine).filter(matches);
  const notes = counts.length === 0 ? [] : [sentence`${chosen.size === 0 ? '' : 'Also '}${listOf(counts)}.`];
  if (routine.length > 0) notes.push(sentence`Routine: ${link(describeRoutine(routine), 'routine')}.`);
  if (!rows.some(({ topic }) => topic === 'incident')) notes.push(withoutIncidents(all, toMs));
  const firstMs = Math.min(...all.map(({ snapshot }) => snapshot.recording.firstMs ?? toMs), toMs);
  if (firstMs > fromMs)
    notes.push(sentence`The history covers only ${formatDuration(toMs - firstMs)} of this range.`);
  const lines = Array.from(chosen, ([row, topic]) => describeRow(row, topic));
  return { lines: lines.toSorted((a, b) => b.atMs - a.atMs), notes };
}

function withoutIncidents(all: readonly ClusterFacts[], toMs: number): DigestPart[] {
  const none = all.some(({ incidents }) => incidents.length > 0) ? 'No resolved incidents.' : 'No incidents.';
  const [last] = all
    .flatMap((facts) => (facts.lastIncident ? { ...facts.lastIncident, name: nameOf(facts) } : []))
    .toSorted((a, b) => b.startedAtMs - a.startedAtMs);
  if (last === undefined) return sentence`${none}`;
  const place = all.length > 1 ? ` in ${last.name}` : '';
  const link = { text: last.pastTitle ?? last.title, path: pathOf(['incidents', last.id]) };
  return sentence`${none} The last one was ${formatDuration(toMs - last.startedAtMs)} earlier${place}: ${link}.`;
}

export const digestOf = (all: readonly ClusterFacts[], scope: DigestScope): Digest => ({
  fromMs: scope.fromMs,
  toMs: scope.toMs,
  worthALook: worthALook(all, scope),
  happened: happened(all, scope),
});
