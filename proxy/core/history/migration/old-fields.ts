/** Replaces single fields that earlier releases wrote differently. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { causeOf } from '#core/domain/problems/describe.ts';
import { CODES } from '#core/domain/problems/registry.ts';
import { MAX_TIMESTAMP_MS } from '#core/domain/time.ts';
import { ProblemFact } from '../stored/problem.ts';
import { type RowRewrite, rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const EmptyEdit = z.object({ differences: z.tuple([]) });

/** Release 1.7 stored a restore that kept the configuration with an empty edit, which reads as no change. */
const emptyRestores: RowRewrite = {
  table: 'occurrences',
  where: sql`kind = 'lifecycle' and body like '%"action":"instance-restored"%'`,
  rewrite: ({ body }) => ({
    body: rewriteJson(body, (key, value) =>
      key === 'edit' && EmptyEdit.safeParse(value).success ? undefined : value,
    ),
  }),
};

/** Silences could have times that a Date cannot represent. */
const silenceTimes: RowRewrite = {
  table: 'records',
  where: sql`kind in ('silence', 'recurring-silence')`,
  rewrite: ({ body }) => ({
    body: rewriteJson(body, (key, value) =>
      (key === 'fromMs' || key === 'toMs') && typeof value === 'number'
        ? Math.min(Math.max(value, 0), MAX_TIMESTAMP_MS)
        : value,
    ),
  }),
};

/** `fated` became `plan`. `fate` is the predicted outcome. */
const FatedRun = z.looseObject({
  fated: z.array(
    z.object({
      fate: z.enum(['moves', 'restarts', 'stops', 'starts']),
      instance: z.looseObject({ status: z.string() }),
    }),
  ),
});

function withPlan(body: unknown): unknown {
  const parsed = FatedRun.safeParse(body);
  if (!parsed.success) return body;
  const { fated, ...run } = parsed.data;
  const plan = fated.map(({ fate, instance }) => {
    const move = instance.status === 'Stopped' ? 'moves-stopped' : 'live-migrates';
    return {
      ...instance,
      outcome: fate === 'moves' ? move : fate,
      moves: fate === 'moves' || fate === 'restarts',
    };
  });
  return { plan, ...run };
}

const actionPlans: RowRewrite = {
  table: 'records',
  where: sql`kind = 'action'`,
  rewrite: ({ body }) => ({
    body: rewriteJson(body, (key, value) => (key === '' ? withPlan(value) : value)),
  }),
};

const WithoutCode = z.looseObject({
  cause: z.string(),
  subject: ProblemFact.shape.subject,
  revision: z.number(),
  code: z.optional(z.never()),
});

/** If several kinds share the cause, the most general one applies. */
function withCode(problem: unknown): unknown {
  const old = WithoutCode.safeParse(problem).data;
  if (old === undefined) return problem;
  const { subject, cause } = old;
  const codes = ['silent', 'list-failing', ...CODES] as const;
  return { ...old, code: codes.find((code) => causeOf({ code, subject, params: {} }) === cause) ?? '' };
}

/** In format 4, an incident's problems had only a cause. */
const trackedProblems: RowRewrite = {
  table: 'records',
  where: sql`kind = 'incident-state'`,
  rewrite: ({ body }) => ({
    body: rewriteJson(body, (_key, value) => withCode(value)),
  }),
};

export const oldFields: ConversionStep = {
  subject: 'single fields',
  run: (context) => rewriteRows(context, [emptyRestores, silenceTimes, actionPlans, trackedProblems]),
};
