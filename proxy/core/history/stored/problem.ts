import * as z from 'zod/mini';
import { ProblemRecord } from '#core/wire/problem.ts';

/** A string, so that a new kind of problem needs no change here. */
const code = z.string();

/** A version of a problem's record. The last version of an occurrence has its whole interval. */
export const ProblemFact = z.extend(ProblemRecord, {
  code,
  worst: z.exactOptional(z.extend(ProblemRecord.shape.worst.def.innerType, { code })),
});
