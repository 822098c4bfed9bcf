/** What the detection of a problem, and of its end, produces. */

import type { ProblemEnd, ProblemRecord } from '#core/wire/problem.ts';
import type { Since } from '#core/wire/since.ts';

/** The evidence of a problem in one snapshot. It contains no sentences. */
export type Finding = Pick<ProblemRecord, 'subject' | 'level'> & {
  params?: ProblemRecord['params'];
  /** Defaults to the subject's member. */
  members?: string[];
  /** Omit it if the snapshot does not show the start. The tracker then uses the time of detection. */
  since?: Since | undefined;
  /** Defaults to `present`. Use `unobserved` if the evidence is outdated. */
  state?: ProblemRecord['state'];
  isPlanned?: boolean;
};

/** The evidence of a problem that is already over. */
export type PastFinding = Finding & { since: Since; end: ProblemEnd; causedBy?: string };

/** The parts of a problem that sentences can use, also after it has ended. */
export type Described = Pick<ProblemRecord, 'code' | 'subject' | 'params'>;

/** A finding with its code and key. A recorded problem has the same fields. */
export type Detected = Described &
  Pick<ProblemRecord, 'key' | 'level' | 'members' | 'state' | 'planned' | 'awaitsEvidence' | 'worst'> & {
    since: Since | undefined;
  };

/**
 * `at` is the time of the recovery, if the snapshot shows it. If it was not observed, `afterMs` is when the problem
 * was last seen. `params` are the final values.
 */
export type Recovery =
  | 'unobserved'
  | 'recovering'
  | { outcome: ProblemEnd['outcome']; at?: Since; afterMs?: number; params?: ProblemRecord['params'] };
