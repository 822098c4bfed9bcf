import * as z from 'zod/mini';
import { InstanceProblem } from '#core/wire/instance-problem.ts';

export const InstanceProblemFact = InstanceProblem;

export const StoredDismissal = z.object({
  cluster: z.string(),
  problem: z.string(),
  by: z._default(z.nullable(z.string()), null),
});
