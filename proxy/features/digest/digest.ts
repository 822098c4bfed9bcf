/** Builds a digest from what has been read. It chooses the lines of all clusters, and counts the rest. */

import { nameList } from '#core/domain/problems/phrases.ts';
import { highest } from '#core/domain/resources/top-user.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { formatCount } from '#core/domain/text/quantities.ts';
import type { Digest, DigestEvent, DigestPart } from '#core/wire/digest.ts';
import { eventsOf, incidentLink } from './events.ts';
import { doubtsOf, findingsOf } from './findings.ts';
import { listOf, pathOf, sentence } from './parts.ts';
import type { ClusterFacts } from './read.ts';

const MAX_LINES = 6;
/** This many incidents are chosen for one line of each other kind. */
const INCIDENTS_PER_TURN = 3;

/** The kinds of events, the most important first, with what is counted if their lines do not fit. */
const NOUNS: Readonly<Record<DigestEvent['kind'], string>> = {
  incident: 'other incident',
  deleted: 'deleted instance',
  stopped: 'stopped instance',
  membership: 'membership change',
  edit: 'other edit',
  reboot: 'reboot',
  upgrade: 'upgraded member',
  gap: 'data gap',
};

export type DigestScope = { fromMs: number; toMs: number; projects: readonly string[] | null };

/** Takes from each list in turn, so that many lines of one kind cannot hide another kind. */
function inTurns<T>(lists: readonly (readonly T[])[], perTurn: (item: T) => number = () => 1): T[] {
  return lists
    .flatMap((list) => list.map((item, index) => ({ item, turn: Math.floor(index / perTurn(item)) })))
    .toSorted((a, b) => a.turn - b.turn)
    .map(({ item }) => item);
}

const nameOf = ({ snapshot }: ClusterFacts): string => snapshot.cluster.name;

function worthALook(all: readonly ClusterFacts[], { projects }: DigestScope): Digest['worthALook'] {
  const byCluster = all.map((facts) => findingsOf(facts, projects));
  const kinds = (byCluster[0] ?? []).map((_, kind) => inTurns(byCluster.map((lists) => lists[kind] ?? [])));
  const chosen = new Set(inTurns(kinds).slice(0, MAX_LINES));
  const rest = Map.groupBy(
    kinds.flat().filter((each) => !chosen.has(each)),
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
  const lines = kinds.flat().flatMap((each) => (chosen.has(each) ? each : []));
  return { lines: lines.map(({ cluster, topic, parts }) => ({ cluster, topic, parts })), notes };
}

function happened(all: readonly ClusterFacts[], { fromMs, toMs, projects }: DigestScope): Digest['happened'] {
  const events = all.flatMap((facts) => eventsOf(facts, projects));
  // The latest incident is always listed, however small it was.
  const latest = highest(events, ({ kind, atMs }) => (kind === 'incident' ? atMs : 0));
  const candidates = events.toSorted(
    (a, b) => Number(b === latest) - Number(a === latest) || a.rank - b.rank,
  );
  const kinds = Object.keys(NOUNS).map((kind) => candidates.filter((each) => each.kind === kind));
  const ranked = inTurns(kinds, ({ kind }) => (kind === 'incident' ? INCIDENTS_PER_TURN : 1));
  const [chosen, rest] = [ranked.slice(0, MAX_LINES), ranked.slice(MAX_LINES)];
  const sumOf = (countOf: (facts: ClusterFacts) => number): number =>
    all.reduce((sum, each) => sum + countOf(each), 0);
  const counts: [number, string][] = [
    ...Object.entries(NOUNS).map(([kind, noun]): [number, string] => [
      rest.reduce((sum, each) => sum + (each.kind === kind ? each.count : 0), 0),
      noun,
    ]),
    [
      sumOf(({ created }) => created.filter(({ project }) => projects?.includes(project) ?? true).length),
      'new instance',
    ],
    [projects === null ? sumOf(({ shortLived }) => shortLived) : 0, 'short-lived instance'],
  ];
  const texts = counts.flatMap(([count, noun]) =>
    count === 0 ? [] : `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`,
  );
  const [only] = all.length === 1 ? all : [];
  const path = pathOf(only ? ['clusters', only.key, 'timeline'] : ['timeline'], { from: fromMs, to: toMs });
  const counting = { text: nameList(texts, { max: counts.length }), path };
  const notes = texts.length === 0 ? [] : [sentence`${chosen.length === 0 ? '' : 'Also '}${counting}.`];
  if (!candidates.some(({ kind }) => kind === 'incident')) notes.push(withoutIncidents(all, toMs));
  const firstMs = Math.min(...all.map(({ snapshot }) => snapshot.recording.firstMs ?? toMs), toMs);
  if (firstMs > fromMs)
    notes.push(sentence`The history covers only ${formatDuration(toMs - firstMs)} of this range.`);
  const lines = chosen.toSorted((a, b) => b.atMs - a.atMs);
  return { lines: lines.map(({ cluster, kind, atMs, parts }) => ({ cluster, kind, atMs, parts })), notes };
}

function withoutIncidents(all: readonly ClusterFacts[], toMs: number): DigestPart[] {
  const none = all.some(({ incidents }) => incidents.length > 0) ? 'No resolved incidents.' : 'No incidents.';
  const [last] = all
    .flatMap((facts) => (facts.lastIncident ? { ...facts.lastIncident, name: nameOf(facts) } : []))
    .toSorted((a, b) => b.startedAtMs - a.startedAtMs);
  if (last === undefined) return sentence`${none}`;
  const place = all.length > 1 ? ` in ${last.name}` : '';
  return sentence`${none} The last one was ${formatDuration(toMs - last.startedAtMs)} earlier${place}: ${incidentLink(last)}.`;
}

export const digestOf = (all: readonly ClusterFacts[], scope: DigestScope): Digest => ({
  fromMs: scope.fromMs,
  toMs: scope.toMs,
  worthALook: worthALook(all, scope),
  happened: happened(all, scope),
});
