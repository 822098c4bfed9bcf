/** What the overview, the member page and the wall state about a cluster. */

import * as z from 'zod/mini';
import { InstanceGroup, NextStep } from './account.ts';
import { Level, Reason, Verdict } from './verdict.ts';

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
    /** Set if the failed members are exactly this failure domain. The title then names it instead of them. */
    failureDomain: z.exactOptional(z.string()),
  },
);
export type BriefingItem = z.infer<typeof BriefingItem>;

export const Assessment = z.object({
  verdict: Verdict,
  briefing: z.array(BriefingItem),
});
export type Assessment = z.infer<typeof Assessment>;
