/**
 * Parses the WebSocket messages of `GET /1.0/events`. Only known fields are copied, because the others can
 * contain token secrets.
 */

import { z } from 'zod';
import { CLOCK_SKEW_MS } from '#core/domain/server-timings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import { parseLenient } from '../parse-lenient.ts';
import { OperationSchema } from './operations.ts';
import { instant, text } from './read.ts';

export type ClusterEvent =
  | { type: 'lifecycle'; event: LifecycleEvent }
  | { type: 'operation'; operation: Operation; atMs: number };

const MAX_CHARS = 300;
const short = text().transform((value) => value.slice(0, MAX_CHARS));

const Requestor = z.object({ username: text(), protocol: text(), address: text() });

const LifecycleFrame = z.object({
  type: z.literal('lifecycle'),
  timestamp: instant,
  location: z.string().nullish(),
  project: z.string().nullish(),
  metadata: z.object({
    action: z.string().max(MAX_CHARS),
    source: short,
    project: z.string().nullish(),
    requestor: Requestor.nullish().catch(null),
    context: z.object({ old_name: short, snapshot: short }).nullish().catch(null),
  }),
});
const OperationFrame = z.object({
  type: z.literal('operation'),
  timestamp: instant,
  project: short,
  metadata: OperationSchema,
});
const Frame = z.discriminatedUnion('type', [LifecycleFrame, OperationFrame]);

/** Events arrive immediately, so a timestamp that is far from the local time is replaced with it. */
const skewOf = (timestamp: number | null, nowMs: number): number =>
  timestamp === null || Math.abs(timestamp - nowMs) <= CLOCK_SKEW_MS ? 0 : timestamp - nowMs;

const orNull = (value: string | null | undefined): string | null => (value === '' ? null : (value ?? null));

/** Returns null for an unrecognized message. `nowMs` is used if the message has no timestamp. */
export function toEvent(raw: unknown, nowMs: number): ClusterEvent | null {
  const parsed = parseLenient(Frame, raw);
  if (!parsed.ok) return null;
  const { value: frame } = parsed.value;
  const skewMs = skewOf(frame.timestamp, nowMs);
  const atMs = (frame.timestamp ?? nowMs) - skewMs;
  if (frame.type === 'operation') {
    const { createdAtMs, updatedAtMs, ...operation } = frame.metadata;
    const moved = (time: number | null): number | null => (time === null ? null : time - skewMs);
    const times = { createdAtMs: moved(createdAtMs), updatedAtMs: moved(updatedAtMs) };
    // LXD 5.0 omits the project from the URLs of instances.
    const project = orNull(frame.project);
    // Without a subject, only the project distinguishes a user's operation from the server's housekeeping.
    const namesProject = project !== null && (project !== 'default' || operation.subjects.length === 0);
    return {
      type: 'operation',
      operation: { ...(namesProject && { project }), ...operation, ...times },
      atMs,
    };
  }
  const { location, project, metadata } = frame;
  const [source = ''] = metadata.source.split('?', 1);
  const previousName = metadata.action === 'instance-renamed' ? orNull(metadata.context?.old_name) : null;
  // The snapshot of an instance is named `INSTANCE/SNAPSHOT`.
  const snapshot = metadata.action.endsWith('-restored') && metadata.context?.snapshot.split('/').at(-1);
  return {
    type: 'lifecycle',
    event: {
      atMs,
      action: metadata.action,
      source,
      subject: lastPart(source),
      // LXD 5.0 gives an instance's project only in the query string of its path.
      project: orNull(metadata.project ?? projectOf(metadata.source) ?? project),
      location: orNull(location),
      requestor: metadata.requestor ?? null,
      ...(previousName !== null && { previousName }),
      ...(snapshot && { snapshot }),
    },
  };
}

function lastPart(path: string): string {
  const part = path.slice(path.lastIndexOf('/') + 1);
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function projectOf(source: string): string | null {
  const mark = source.indexOf('?');
  return mark < 0 ? null : new URLSearchParams(source.slice(mark + 1)).get('project');
}
