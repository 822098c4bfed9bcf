/** The lines in which an incident's changes are listed. */

import type { ChangePart, OtherChanges, ReviewLogEntry } from '#core/wire/review.ts';

/**
 * If there are too many changes, the later ranks give way. A `subject-edit` changes something that has a problem, and
 * a `resource-edit` a network or volume of such an instance. What the servers did by themselves is `automatic`.
 */
export const RANKS = [
  'subject-edit',
  'resource-edit',
  'edit',
  'other-edit',
  'work',
  'other-work',
  'automatic',
] as const;
export type Rank = (typeof RANKS)[number];

export type Candidate = {
  line: ReviewLogEntry;
  member: string | null;
  /** Set if the line states a recorded change of a member. */
  changeId?: number;
  rank: Rank;
  /** Set if the line only says who edited a profile. It is always listed: without it, a reader would blame another author. */
  isProfileAuthor?: boolean;
  /** The number of changes that the line stands for. */
  count: number;
};

/** With `afterMs`, the change was made between that time and `atMs`. */
export const lineOf = (atMs: number, parts: ChangePart[], afterMs?: number): ReviewLogEntry => ({
  atMs,
  witnessed: afterMs === undefined,
  ...(afterMs !== undefined && { afterMs }),
  visibleAtMs: atMs,
  level: null,
  text: parts.map(({ text }) => text).join(''),
  parts,
  problems: [],
});

/** The earlier changes can have preceded the fault. The later ones were made during the incident. */
export type IncidentChanges = {
  /** The sentence that an alert has about the last edit. It can be empty. */
  recentEdit: string;
  earlierChanges: ReviewLogEntry[];
  otherChanges?: OtherChanges;
  laterChanges: Candidate[];
  otherLaterChanges?: OtherChanges;
};
