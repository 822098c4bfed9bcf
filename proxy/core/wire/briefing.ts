/** What the overview, the member page and the wall state about a cluster. */

import * as z from 'zod/mini';
import { InstanceGroup, NextStep } from './account.ts';
import { Level, Reason, Verdict } from './verdict.ts';

/** What decides how much attention a fault gets. */
export const Standing = z.object({
  /** How many instances it affects or last had. Null if Rollcall cannot read instances. */
  instances: z.nullable(z.number()),
  /** How many members it takes out of service. */
  members: z.number(),
  /** Null until somebody acknowledges or silences it. */
  handling: z.nullable(z.enum(['acknowledged', 'silenced'])),
  /**
   * Set if the whole cluster is out of service. The counts then cover all of it. `quorum` stands for every critical
   * problem of the database.
   */
  outage: z.exactOptional(z.enum(['quorum', 'unreachable'])),
  /** Set while Rollcall has lost sight of the cluster and no incident confirms a fault. That is often brief. */
  unconfirmed: z.exactOptional(z.literal(true)),
  /** The key of the item that explains this one. */
  cause: z.exactOptional(z.string()),
});
export type Standing = z.infer<typeof Standing>;

/** One cause with its consequences, or the summary of a healthy cluster. */
export const BriefingItem = z.extend(
  z.pick(Reason, { members: true, subjects: true, sinceMs: true, witnessed: true }),
  {
    key: z.string(),
    level: z.enum([...Level.options, 'notice']),
    title: z.string(),
    detail: z.string(),
    instances: z.array(InstanceGroup),
    nextStep: z.nullable(NextStep),
    evidence: z.array(z.string()),
    problems: z.array(z.string()),
    /** Set if several members have a problem in this item. A member's page uses its entry instead. */
    byMember: z.exactOptional(
      z.record(z.string(), z.object({ nextStep: z.nullable(NextStep), problems: z.array(z.string()) })),
    ),
    /** Set if the failed members are exactly this failure domain. The title then names it instead of them. */
    failureDomain: z.exactOptional(z.string()),
    /** Set for a fault. */
    standing: z.exactOptional(Standing),
  },
);
export type BriefingItem = z.infer<typeof BriefingItem>;

/** A fault in the list of clusters. */
export const ProblemSummary = z.extend(
  z.pick(BriefingItem, { key: true, title: true, sinceMs: true, witnessed: true }),
  {
    level: Level,
    standing: Standing,
    /** The text of the next step. Advice expires, so a past time has none. */
    advice: z.exactOptional(z.string()),
  },
);
export type ProblemSummary = z.infer<typeof ProblemSummary>;

export const Assessment = z.object({
  verdict: Verdict,
  briefing: z.array(BriefingItem),
});
export type Assessment = z.infer<typeof Assessment>;
