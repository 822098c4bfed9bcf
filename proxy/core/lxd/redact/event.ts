/**
 * Redacts LXD events by rebuilding them from fields known to contain no secrets. Only names are copied from a
 * lifecycle event's context, because it can also contain file paths and commands run in instances.
 */

import { z } from 'zod';
import { type RedactedOperation, redactOperation } from './operation.ts';
import { MAX_NAME, clip, toApiPath } from './text.ts';

type Requestor = { username: string; protocol: string; address: string };

/** Uses LXD's field names. `name` and `project` require the `event_lifecycle_name_and_project` extension. */
export type RedactedLifecycle = {
  action: string;
  /** The API path of the affected resource. Empty if the server sent any other value. */
  source: string;
  context?: Record<string, string>;
  requestor?: Requestor;
  name?: string;
  project?: string;
};

/**
 * A WebSocket message from `GET /1.0/events`. `location` is absent on standalone servers, and `project` is
 * absent for events outside any project.
 */
export type RedactedFrame = { timestamp: string; location?: string; project?: string } & (
  | { type: 'lifecycle'; metadata: RedactedLifecycle }
  | { type: 'operation'; metadata: RedactedOperation }
);

const name = z.string().transform((value) => clip(value, MAX_NAME));
const maybeName = name.optional().catch(undefined);

const Frame = z.object({
  type: z.enum(['lifecycle', 'operation']),
  timestamp: z.string().max(MAX_NAME),
  metadata: z.unknown(),
  location: maybeName,
  project: maybeName,
});

const Lifecycle = z.object({
  action: z.string().regex(/^[a-z][a-z-]{0,79}$/),
  source: z.string().catch(''),
  context: z.record(z.string(), z.unknown()).optional().catch(undefined),
  requestor: z
    .object({ username: name.catch(''), protocol: name.catch(''), address: name.catch('') })
    .optional()
    .catch(undefined),
  name: maybeName,
  project: maybeName,
});

/**
 * Context keys that contain only names or types. Source: doc/events.md of LXD 5.0, plus later additions in
 * LXD and Incus.
 */
const ALLOWED_CONTEXT_KEYS = [
  'location',
  'new_name',
  'old_name',
  'snapshot',
  'storage-pool',
  'target',
  'type',
];
/**
 * Matches plain names only. URLs are excluded because `target` can be the address of a server that an image
 * was sent to.
 */
const PLAIN_NAME = /^[\p{L}\p{N}._-]{1,255}$/u;

/** Redacts a parsed WebSocket message. Returns null unless it is a valid lifecycle or operation event. */
export function redactFrame(raw: unknown): RedactedFrame | null {
  const parsed = Frame.safeParse(raw);
  if (!parsed.success) return null;
  const { type, timestamp, metadata: rawMetadata, location, project } = parsed.data;
  const where = { ...(location !== undefined && { location }), ...(project !== undefined && { project }) };
  if (type === 'operation') {
    const metadata = redactOperation(rawMetadata);
    return metadata === null ? null : { type, timestamp, metadata, ...where };
  }
  const metadata = redactLifecycle(rawMetadata);
  return metadata === null ? null : { type, timestamp, metadata, ...where };
}

function redactLifecycle(raw: unknown): RedactedLifecycle | null {
  const parsed = Lifecycle.safeParse(raw);
  if (!parsed.success) return null;
  const { action, source, context, requestor, name: subject, project } = parsed.data;
  const allowed = ALLOWED_CONTEXT_KEYS.flatMap((key) => {
    const value = context?.[key];
    return typeof value === 'string' && PLAIN_NAME.test(value) ? [[key, value] as const] : [];
  });
  return {
    action,
    source: toApiPath(source) ?? '',
    ...(allowed.length > 0 && { context: Object.fromEntries(allowed) }),
    ...(requestor !== undefined && { requestor }),
    ...(subject !== undefined && { name: subject }),
    ...(project !== undefined && { project }),
  };
}
