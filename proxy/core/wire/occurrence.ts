/** Events in the history: lifecycle events, finished operations, warnings and operator actions. */

import * as z from 'zod/mini';
import { LifecycleEvent } from './event.ts';
import { Operation } from './operation.ts';
import { Warning } from './warning.ts';

/**
 * Fields common to all events. `member` is the affected member, or else the member that performed the action,
 * or null if both are unknown.
 */
const common = { id: z.number(), atMs: z.number(), member: z.nullable(z.string()) };

/** How many instances an evacuation or restore moved, stopped and started. */
export const InstanceOutcomeCounts = z.object({
  moved: z.number(),
  stopped: z.number(),
  started: z.number(),
});
export type InstanceOutcomeCounts = z.infer<typeof InstanceOutcomeCounts>;

/**
 * A finished operator action.
 * - `verb` and `what` are the result of `partsOfAction`.
 * - `by` is null for an anonymous user.
 * - `message` explains a failed or unknown result.
 * - `instances` is null if the counts are unknown or do not apply.
 */
const EndedAction = z.object({
  id: z.string(),
  verb: z.string(),
  what: z.string(),
  by: z.nullable(z.string()),
  startedAtMs: z.number(),
  state: z.enum(['done', 'failed', 'unknown']),
  message: z.nullable(z.string()),
  instances: z.nullable(InstanceOutcomeCounts),
  /** Names of the instances that the action stopped. The list may be truncated. */
  stopped: z.exactOptional(z.array(z.string())),
  /** The ID of the rolling maintenance run that started the action. Equals `id` for the run itself. */
  maintenanceRun: z.exactOptional(z.string()),
  /** Set for a run that an operator aborted. Its `state` is `failed`. */
  aborted: z.exactOptional(z.literal(true)),
});

/**
 * Uses `z.union` because `z.discriminatedUnion` would increase the initial bundle size. Responses contain few
 * events, so parsing speed does not matter.
 */
export const Occurrence = z.union([
  z.object({ ...common, kind: z.literal('lifecycle'), event: LifecycleEvent }),
  /** `atMs` is the end time, and `operation.createdAtMs` is the start time. */
  z.object({ ...common, kind: z.literal('operation'), operation: Operation }),
  z.object({ ...common, kind: z.literal('warning'), phase: z.enum(['began', 'ended']), warning: Warning }),
  z.object({ ...common, kind: z.literal('action'), action: EndedAction }),
]);
export type Occurrence = z.infer<typeof Occurrence>;

export const OCCURRENCE_KINDS = ['lifecycle', 'operation', 'warning', 'action'] as const;
export type OccurrenceKind = (typeof OCCURRENCE_KINDS)[number];
