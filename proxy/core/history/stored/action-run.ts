/** Rows of `records` with the kind `action`. */

import * as z from 'zod/mini';
import { StoredAuthMethod } from './audit.ts';

const text = z.string();
const texts = z.array(text);
const textOrNull = z.nullable(text);
const instances = z.array(z.object({ project: text, name: text }));

const Action = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('evacuate'),
    member: text,
    mode: z.enum(['auto', 'stop', 'migrate', 'live-migrate', 'refresh-migrate']),
    retry: z.exactOptional(z.boolean()),
  }),
  z.object({ kind: z.literal('move-back'), member: text, formerNames: z.exactOptional(z.array(text)) }),
  z.object({
    kind: z.literal('restore'),
    member: text,
    moveBack: z.boolean(),
    formerNames: z.exactOptional(z.array(text)),
  }),
  z.object({
    kind: z.literal('edit-member'),
    member: text,
    description: z.exactOptional(text),
    failure_domain: z.exactOptional(text),
    groups: z.exactOptional(texts),
    roles: z.exactOptional(texts),
    config: z.exactOptional(z.record(text, textOrNull)),
  }),
  z.object({ kind: z.literal('rename-member'), member: text, to: text }),
  z.object({ kind: z.literal('remove-member'), member: text, force: z.boolean() }),
  z.object({ kind: z.literal('add-member'), member: text }),
  z.object({ kind: z.literal('create-group'), group: text, description: text, members: texts }),
  z.object({
    kind: z.literal('edit-group'),
    group: text,
    description: z.exactOptional(text),
    members: z.exactOptional(texts),
  }),
  z.object({ kind: z.literal('remove-group'), group: text }),
  z.object({ kind: z.literal('cancel-operation'), operation: text }),
  z.object({ kind: z.literal('acknowledge-warning'), warning: text }),
  z.object({ kind: z.literal('delete-warning'), warning: text }),
  z.object({
    kind: z.literal('change-instances'),
    change: z.enum(['start', 'stop', 'restart', 'freeze', 'unfreeze']),
    instances,
    force: z.boolean(),
  }),
  z.object({ kind: z.literal('move-instances'), instances, to: text }),
]);

const InstanceState = z.object({ project: text, name: text, location: text, status: text });

const Run = z.object({
  id: text,
  action: Action,
  by: textOrNull,
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  state: z.enum(['running', 'done', 'failed', 'unknown']),
  operation: textOrNull,
  progress: z.nullable(z.object({ done: z.number(), total: z.number() })),
  moving: z._default(
    z.nullable(z.object({ instance: text, project: z.exactOptional(text), to: text })),
    null,
  ),
  instances: z._default(
    z.nullable(z.object({ moved: z.number(), stopped: z.number(), started: z.number() })),
    null,
  ),
  stopped: z._default(texts, []),
  placements: z.exactOptional(z.array(InstanceState)),
  message: textOrNull,
  maintenanceRun: z.exactOptional(text),
});

const StoredInstanceOutcome = z.enum([
  'deleted',
  'fails',
  'unknown',
  'stops',
  'restarts',
  'starts',
  'live-migrates',
  'moves-stopped',
  'unchanged',
]);

export const StoredActionRun = z.object({
  cluster: text,
  run: Run,
  /** Who requested the action. */
  asker: z.object({ name: textOrNull, by: StoredAuthMethod, address: text }),
  plan: z.optional(z.array(z.extend(InstanceState, { outcome: StoredInstanceOutcome, moves: z.boolean() }))),
  stepsLeft: z.optional(z.number()),
  memberStatus: z._default(textOrNull, null),
});
export type StoredActionRun = z.infer<typeof StoredActionRun>;
