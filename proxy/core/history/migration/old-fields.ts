/** Replaces single fields that earlier releases wrote differently. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { MAX_TIMESTAMP_MS } from '#core/domain/time.ts';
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

export const oldFields: ConversionStep = {
  subject: 'restores, silences and actions',
  run: (context) => rewriteRows(context, [emptyRestores, silenceTimes, actionPlans]),
};
