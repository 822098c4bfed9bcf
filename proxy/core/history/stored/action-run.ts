/** Rows of `records` with the kind `action`. */

import * as z from 'zod/mini';
import { ActionRun, actionSchema } from '#core/wire/action.ts';
import { InstancePlan } from '#core/wire/instance-plan.ts';
import { InstanceRef } from '#core/wire/instance-problem.ts';
import { StoredAuthMethod } from './audit.ts';

const text = z.string();
const textOrNull = z.nullable(text);

const Action = actionSchema({
  name: text,
  text,
  uuid: text,
  names: z.array(text),
  instances: z.array(InstanceRef),
});

const PlannedInstance = z.extend(
  z.pick(InstancePlan, { project: true, name: true, location: true, status: true, outcome: true }),
  { moves: z.boolean() },
);

export const StoredActionRun = z.object({
  cluster: text,
  run: z.extend(ActionRun, { action: Action }),
  /** Who requested the action. */
  asker: z.object({ name: textOrNull, by: StoredAuthMethod, address: text }),
  plan: z.optional(z.array(PlannedInstance)),
  stepsLeft: z.optional(z.number()),
  memberStatus: z._default(textOrNull, null),
});
export type StoredActionRun = z.infer<typeof StoredActionRun>;
