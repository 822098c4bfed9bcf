/** What the overview, the member page and the wall state about a cluster. */

import * as z from 'zod/mini';
import { InstanceGroup, NextStep } from './account.ts';
import { Level, Reason, Verdict } from './verdict.ts';

/** One cause with its consequences, or the summary of a healthy cluster. */
export const BriefingItem = z.extend(
  z.pick(Reason, { members: true, subjects: true, sinceMs: true, witnessed: true }),
  {
    /** Stays the same while the cause does. */
    key: z.string(),
    level: z.enum([...Level.options, 'notice']),
    /** One line without a time. */
    title: z.string(),
    /** What the title omits. It can be empty. */
    detail: z.string(),
    /** The instances that the cause affects. An instance that the title names is omitted. */
    instances: z.array(InstanceGroup),
    nextStep: z.nullable(NextStep),
    /** The observations behind the title, as sentences. */
    evidence: z.array(z.string()),
    /** The keys of the first few problems, worst first. */
    problems: z.array(z.string()),
  },
);
export type BriefingItem = z.infer<typeof BriefingItem>;

export const Assessment = z.object({
  verdict: Verdict,
  /** The headline, then the other faults and the notices. */
  briefing: z.array(BriefingItem),
});
export type Assessment = z.infer<typeof Assessment>;
