/** What every kind of problem defines. See "Add a kind of problem" in proxy/README.md. */

import type { ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ParamName } from '#core/wire/problem-params.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Since } from '#core/wire/since.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { Described, Detected, Finding, PastFinding, Recovery } from './finding.ts';
import type { Situation } from './situation.ts';

/** Problems that share one sentence in the verdict. */
export type ProblemGroup = { first: Detected; problems: readonly Detected[]; members: readonly Member[] };

/**
 * A predicate for one subject and for several, such as `is offline` and `are offline`. `perfect` is the form
 * that `since` can follow.
 */
export type Predicate = readonly [one: string, many: string, perfect?: Predicate];

export type Tense = 'present' | 'past' | 'resolved';

type Wording = Predicate | ((problem: Described) => Predicate);

export type ProblemKind = {
  detect(situation: Situation): Finding[];
  /** For problems that show only afterwards. Each is returned once, and notified however short it was. */
  detectPast?(situation: Situation): PastFinding[];
  /** Decides what it means that the problem is no longer detected. */
  recovery(problem: Detected, situation: Situation): Recovery;
  /** Returns new parameters if evidence about the problem has arrived after its end. */
  amend?(problem: ProblemRecord, situation: Situation): ProblemRecord['params'] | undefined;
  /** Kinds that replace each other during one outage share a key. Defaults to the code and the subject. */
  key?(problem: Described): string;
  /** The `cause` that incidents publish. Defaults to the code. */
  cause?(problem: Described): string;
  /** Finds the cause among the open problems and those that ended recently, which are given by key. */
  causedBy?(
    problem: ProblemRecord,
    others: ReadonlyMap<string, ProblemRecord>,
    nowMs: number,
  ): ProblemRecord | undefined;
  /**
   * Which problems of this kind are notified. `faults` excludes notices, and `uncaused` also excludes the
   * consequences of another problem. With `with-cause`, a consequence is notified if its cause never was.
   */
  notifies: 'all' | 'faults' | 'uncaused' | 'with-cause' | 'none';
  /** How long the problem must last before it is notified, if that is longer than `alerts.after`. */
  delayMs?: number;
  /** One or two words for a tile or a timeline bar. */
  label: string;
  /** The grammatical subject of `wording`, as it reads inside a sentence. Defaults to the problem's subject. */
  name?(problem: Described): string | undefined;
  /** Set if `name` comes from the cluster, so that it keeps its letter case at the start of a sentence. */
  isProperName?: true;
  /** Precedes the names. Defaults to the kind of subject, such as `instance `. */
  noun?: string;
  /** Set if `noun` takes a plural verb even before one name, as in `the instances on node-2`. */
  isPlural?: true;
  wording: Record<Tense, Wording> & { recovering?: Wording };
  /** Problems of one level share a sentence unless this returns different values. */
  groupBy?(problem: Detected): unknown;
  /** Replaces the clause from `wording` on the pages, if a figure matters at a glance. */
  title?(group: ProblemGroup): string | undefined;
  /** The line below that title, if `sentence` would repeat it. */
  detail?(group: ProblemGroup, situation: Situation): string | undefined;
  /** The sentence in the verdict, or null if the page states the problem elsewhere. */
  sentence(group: ProblemGroup, situation: Situation): string | null;
  /** Null, or an empty text, if there is nothing to do but wait. */
  nextStep: ((problem: Described) => string) | null;
};

export const is = (state: string): Predicate => [`is ${state}`, `are ${state}`, has(`been ${state}`)];
export const was = (state: string): Predicate => [`was ${state}`, `were ${state}`];
export const has = (state: string): Predicate => [`has ${state}`, `have ${state}`];
export const did = (phrase: string): Predicate => [phrase, phrase];

export const CLUSTER: ProblemSubject = { kind: 'cluster', name: null, member: null };

export const subjectOf = ({ server_name: name }: Member): ProblemSubject => ({
  kind: 'member',
  name,
  member: name,
});

export const instanceRefOf = ({ subject }: Pick<Described, 'subject'>): InstanceRef => ({
  project: subject.project ?? 'default',
  name: subject.name ?? '',
});

export const instanceNameOf = (problem: Pick<Described, 'subject'>): string =>
  qualifiedName(instanceRefOf(problem));

export const seenAt = (atMs: number | null): Since | undefined =>
  atMs === null ? undefined : { atMs, witnessed: true };

export const textParam = ({ params }: Described, name: ParamName): string => String(params[name] ?? '');
