/** Parses the envelope around every LXD JSON response. Source: doc/rest-api.md of LXD, "Return values". */

import { z } from 'zod';
import { type Result, err, ok } from '../util/result.ts';
import { withoutRejectedValues } from '../wire/rejected-values.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { withoutGoValues } from './go-values.ts';
import { type LenientResult, parseLenient } from './parse-lenient.ts';

const Sync = z.object({ type: z.literal('sync'), metadata: z.unknown() });
const ErrorEnvelope = z.object({ type: z.literal('error'), error_code: z.number(), error: z.string() });
const Envelope = z.union([Sync, ErrorEnvelope]);
/** The response to a write request that started an operation. `metadata` is the operation. */
const Async = z.object({ type: z.literal('async'), metadata: z.unknown() });
const WriteEnvelope = z.union([Sync, Async, ErrorEnvelope]);

const KIND_OF_STATUS: ReadonlyMap<number, FailureKind> = new Map([
  [401, 'forbidden'],
  [403, 'forbidden'],
  [404, 'not-found'],
  [501, 'not-implemented'],
]);

/**
 * Limits the server's error text, which is included in every snapshot. LXD's own errors are one or two
 * sentences.
 */
const MAX_ERROR_CHARS = 500;

const garbage = (label: string, status: number, reason: string): { ok: false; error: Failure } =>
  err({ kind: 'garbage', message: `${label}: HTTP ${status}, ${reason}` });

/**
 * Returns the raw `metadata` of a response, or a failure. `label` identifies the request in messages.
 * Branches only on codes, because LXD's error texts differ between versions.
 */
function openEnvelope(
  body: string,
  status: number,
  label: string,
  schema: typeof Envelope | typeof WriteEnvelope = Envelope,
): Result<unknown, Failure> {
  let json: unknown;
  try {
    json = JSON.parse(body);
  } catch {
    return garbage(label, status, 'the body is not JSON');
  }
  const envelope = schema.safeParse(json);
  if (!envelope.success) return garbage(label, status, 'the body is not an LXD response');
  if (envelope.data.type === 'error') {
    const { error_code: code, error } = envelope.data;
    const message = `${label}: ${code} ${withoutGoValues(withoutRejectedValues(error)).slice(0, MAX_ERROR_CHARS)}`;
    return err({ kind: KIND_OF_STATUS.get(code) ?? 'lxd-error', message });
  }
  if (status >= 400) return garbage(label, status, 'but the body reports success');
  return ok(envelope.data.metadata);
}

/** Parses `metadata` with `schema`, dropping invalid parts and reporting the first one. */
export function parseEnvelopeParts<T>(
  body: string,
  status: number,
  schema: z.core.$ZodType<T>,
  label: string,
): Result<LenientResult<T>, Failure> {
  const metadata = openEnvelope(body, status, label);
  if (!metadata.ok) return metadata;
  const parsed = parseLenient(schema, metadata.value);
  return parsed.ok ? parsed : garbage(label, status, parsed.error);
}

/** Like `parseEnvelopeParts`, but returns only the value. */
export function parseEnvelope<T>(
  body: string,
  status: number,
  schema: z.core.$ZodType<T>,
  label: string,
): Result<T, Failure> {
  const parsed = parseEnvelopeParts(body, status, schema, label);
  return parsed.ok ? ok(parsed.value.value) : parsed;
}

/** Parses the response to a write request: either the started operation or the immediate result. */
export const parseWriteResponse = (body: string, status: number, label: string): Result<unknown, Failure> =>
  openEnvelope(body, status, label, WriteEnvelope);

/** Creates an error envelope in LXD's format. */
export const errorEnvelope = (code: number, error: string): object => ({
  type: 'error',
  status: '',
  status_code: 0,
  operation: '',
  error_code: code,
  error,
  metadata: null,
});
