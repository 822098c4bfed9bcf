/**
 * An entry is one action on a cluster. Every stored event, operation and change belongs to exactly one. Read
 * `records.ts`, `join.ts`, `describe.ts` and `kinds.ts` in this order, and then `rows.ts` for what pages show.
 */

import type { ActivityKind, ActivityResult } from '#core/wire/activity.ts';
import type { Edit } from '#core/wire/event.ts';

/** Summaries store entries. Raise this with any change to their fields, kinds or wording, so that they are built again. */
export const ENTRY_RULES_VERSION = 3;

/** `noun` is singular, such as `instance` or `network ACL`. An instance's `name` includes its project. */
export type Subject = { noun: string; name: string };

/** What somebody did to the subject, as in "deleted db". `after` follows the subject. */
export type VerbPhrase = { verb: string; after?: string };

/**
 * What happened to the subject, as in "the start of db failed". Without `plural`, the entries of different subjects
 * share no row. `page` has the path segments of a page that the predicate links to.
 */
export type StatePhrase = {
  lead?: string;
  predicate: string;
  plural?: string;
  page?: string[];
  /** Set if the person is the grammatical subject, as in "ana created a join token". */
  followsPerson?: true;
};

export const state = (predicate: string, plural = predicate): StatePhrase => ({ predicate, plural });

export const ROUTINE_NOUNS = [
  'short-lived instance',
  'scheduled snapshot',
  'expired snapshot',
  'background task',
  'status change',
] as const;

/** Entries with the same `id` count once, such as those of one CI job. */
export type Routine = { noun: (typeof ROUTINE_NOUNS)[number]; id: string };

/** What filters select by. `instances` have their qualified names. */
export type Facets = Record<'people' | 'projects' | 'members' | 'instances', string[]>;

export type Entry = Facets & {
  /** That of its main record. */
  id: string;
  atMs: number;
  /** Set if the time was not observed, and lies between this one and `atMs`. */
  sinceMs?: number;
  /** When it was requested, if it has an operation or is an action in Rollcall. */
  startedAtMs?: number;
  /** The end of a data gap, or of a resolved incident. */
  untilMs?: number;
  /** Set for an open incident in which an outage has ended. */
  isPartlyOver?: true;
  kind: ActivityKind;
  action: string;
  result: ActivityResult;
  subject: Subject | null;
  /** The API path of the subject. */
  source?: string;
  phrase: VerbPhrase | StatePhrase;
  edit?: Edit;
  /** A text from the server, such as an error. */
  quote?: string;
  /** What else Rollcall knows, as a clause. */
  note?: string;
  routine?: Routine;
  /** The state in which it left its instance, if it changed that. */
  leaves?: 'running' | 'stopped' | 'paused';
  /** The qualified name that a renamed instance had before. */
  formerly?: string;
  /** The member whose evacuation or restore caused it. */
  maintenanceOf?: string;
  /** Set if it was requested in Rollcall. */
  isOperatorAction?: true;
  /** The remaining fields depend on later records, so only a reader sets them. This one is the ID of an incident's entry. */
  partOf?: string;
  /** What has become of its instance by the viewed time. */
  outcome?: 'still stopped' | 'still paused' | 'stopped when last seen' | 'created again';
};

export type Wording = Pick<Entry, 'subject' | 'phrase' | 'edit' | 'quote' | 'note' | 'sinceMs'>;

/** The entries of one row, oldest first, except that an incident precedes its parts. */
export type EntryGroup = [Entry, ...Entry[]];

/**
 * The routine entries with one `Routine.id` in a period. `text` has all words that they can be found by. A change of
 * status keeps its `entry`, because those are few and spread over a long range.
 */
export type RoutineWork = Facets &
  Routine & {
    fromMs: number;
    toMs: number;
    text: string;
    entry?: Entry;
    /** Set for the total of the work of one person in one project. It has no instances and no text. */
    count?: number;
  };
