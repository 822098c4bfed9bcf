/** Redacts forwarded responses by rebuilding the envelope from allowed fields. */

import { z } from 'zod';
import { UUID, redactOperation } from '#core/lxd/redact/operation.ts';
import type { UserKeys } from '#core/lxd/user-keys.ts';
import { withoutRejectedValues } from '#core/wire/rejected-values.ts';
import type { Resource } from '../allow-list.ts';

/** Returns the redacted metadata, or null if it does not have the shape expected for the endpoint. */
type Redaction = (metadata: unknown, userKeys: UserKeys) => object | null;

/** Responses from endpoints that are not listed are forwarded unchanged. */
export const REDACTIONS: Partial<Record<Resource['kind'], Redaction>> = {
  server: redactServer,
  members: redactEach(hideUserValues),
  member: hideUserValues,
  groups: redactEach(hideUserValues),
  group: hideUserValues,
  operations: redactOperations,
  operation: redactOperation,
  warnings: redactEach(redactWarning),
  warning: redactWarning,
};

/**
 * The allowed fields of `GET /1.0`. All others are dropped, including the server's `config` and fields added
 * by newer servers.
 */
const ALLOWED_SERVER_FIELDS = [
  'api_extensions',
  'api_status',
  'api_version',
  'auth',
  'auth_methods',
  'public',
  'environment',
] as const;

const Envelope = z.object({
  type: z.enum(['sync', 'error']),
  status: z.string().optional(),
  status_code: z.number().optional(),
  operation: z.literal('').optional(),
  error_code: z.number().optional(),
  error: z.string().transform(withoutRejectedValues).optional(),
});
const Metadata = z.object({ metadata: z.unknown() });
const Fields = z.record(z.string(), z.unknown());

/**
 * Redacts the body's metadata, or removes it from an error response. Returns null if the envelope or metadata
 * is invalid.
 */
export function redactBody(body: Buffer, redaction: Redaction, userKeys: UserKeys): Buffer | null {
  let json: unknown;
  try {
    json = JSON.parse(body.toString('utf8'));
  } catch {
    return null;
  }
  const envelope = Envelope.safeParse(json);
  if (!envelope.success) return null;
  const isError = envelope.data.type === 'error';
  const metadata = isError ? null : redaction(Metadata.safeParse(json).data?.metadata, userKeys);
  if (metadata === null && !isError) return null;
  return Buffer.from(`${JSON.stringify({ ...envelope.data, metadata })}\n`);
}

/** Redacts `GET /1.0`. The result has an empty `config`, like LXD's response to untrusted clients. */
function redactServer(metadata: unknown): object | null {
  const fields = Fields.safeParse(metadata);
  if (!fields.success) return null;
  const allowed = ALLOWED_SERVER_FIELDS.flatMap((key) =>
    key in fields.data ? [[key, fields.data[key]] as const] : [],
  );
  return { ...Object.fromEntries(allowed), config: {} };
}

const Lists = z.record(z.string(), z.array(z.unknown())).nullable();
const STATUS = /^[a-z][a-z ]{0,39}$/;
const OPERATION_PATH = new RegExp(`^/1\\.0/operations/${UUID.source.slice(1)}`);

/**
 * The metadata maps lowercase statuses to lists of operations or operation paths. Other items are dropped.
 */
function redactOperations(metadata: unknown): object | null {
  const lists = Lists.safeParse(metadata);
  if (!lists.success) return null;
  const redactItem = (item: unknown): unknown[] => {
    if (typeof item === 'string') return OPERATION_PATH.test(item) ? [item] : [];
    const operation = redactOperation(item);
    return operation === null ? [] : [operation];
  };
  return Object.fromEntries(
    Object.entries(lists.data ?? {})
      .filter(([status]) => STATUS.test(status))
      .map(([status, items]) => [status, items.flatMap(redactItem)]),
  );
}

/** A warning quotes the error that raised it. Its other fields are names, counts and times. */
function redactWarning(metadata: unknown): object | null {
  const fields = Fields.safeParse(metadata);
  if (!fields.success) return null;
  const { last_message: message } = fields.data;
  return {
    ...fields.data,
    ...(typeof message === 'string' && { last_message: withoutRejectedValues(message) }),
  };
}

const Configured = z.looseObject({ config: z.record(z.string(), z.string()).nullish() });

/** Members have `user.*` keys, and so do the cluster groups of Incus. */
function hideUserValues(metadata: unknown, userKeys: UserKeys): object | null {
  const fields = Configured.safeParse(metadata).data;
  if (fields === undefined) return null;
  return fields.config ? { ...fields, config: userKeys.hide(fields.config) } : fields;
}

const List = z.array(z.unknown()).nullable();

/** Without recursion, the items are paths. One invalid item makes the list invalid, so that none is missing. */
function redactEach(redactItem: Redaction): Redaction {
  return (metadata, userKeys) => {
    const list = List.safeParse(metadata);
    if (!list.success) return null;
    const items = (list.data ?? []).map((item) =>
      typeof item === 'string' ? item : redactItem(item, userKeys),
    );
    return items.includes(null) ? null : items;
  };
}
