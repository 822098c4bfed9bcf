import * as z from 'zod/mini';

// Unlike the proxy's schemas, these are strict, so that new fields are detected. They match LXD 5.0.2 and
// Incus 6.0.4 and include every field that LXD documents.

/** Any synchronous response. */
const Envelope = z.strictObject({
  type: z.enum(['sync', 'error']),
  status: z.string(),
  status_code: z.int(),
  operation: z.literal(''),
  error_code: z.int(),
  error: z.string(),
  metadata: z.unknown(),
});

export const Success = z.extend(Envelope, {
  type: z.literal('sync'),
  status: z.literal('Success'),
  status_code: z.literal(200),
  error_code: z.literal(0),
  error: z.literal(''),
});

/** Errors have an empty status and a status code of 0. Only `error_code` is meaningful. */
export const Failure = z.extend(Envelope, {
  type: z.literal('error'),
  status: z.literal(''),
  status_code: z.literal(0),
  metadata: z.null(),
});
