/** Formats server-sent event (SSE) messages. Source: HTML standard, "Server-sent events". */

import type { StreamEventName, StreamEvents } from '#core/wire/api.ts';

/**
 * Serialized JSON has no line breaks, so one `data:` line is enough. `id` must not contain line breaks
 * either.
 */
export function sseFrame<Name extends StreamEventName>(
  event: Name,
  data: StreamEvents[Name],
  id?: string,
): Buffer {
  const idLine = id === undefined ? '' : `id: ${id}\n`;
  return Buffer.from(`event: ${event}\n${idLine}data: ${JSON.stringify(data)}\n\n`);
}

/**
 * A client's position in the stream, sent as the SSE event ID. It consists of the server's startup ID, the
 * cluster key and a sequence number.
 */
export type Position = { run: string; key: string; seq: number };

export const formatPosition = ({ run, key, seq }: Position): string => `${run}/${key}/${seq}`;

/** Parses a `Last-Event-ID` header. Returns null if it is missing or malformed. */
export function parsePosition(id: string | undefined): Position | null {
  const [, run, key, seq] = /^([0-9a-z-]+)\/([^/]+)\/(\d{1,15})$/i.exec(id ?? '') ?? [];
  return run === undefined || key === undefined || seq === undefined ? null : { run, key, seq: Number(seq) };
}
