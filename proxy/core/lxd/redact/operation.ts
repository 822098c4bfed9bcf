/**
 * Redacts an operation by rebuilding it from fields known to contain no secrets, so fields added by later
 * servers are dropped too. LXD puts secrets in `metadata`: for join tokens, trust tokens and image downloads
 * (class `token`), and for console, exec and migration WebSockets.
 */

import { z } from 'zod';
import { errorOfOperation } from '#core/wire/rejected-values.ts';
import { MAX_NAME, clip, toApiPath } from './text.ts';

export const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;

/** Operation progress: strings under keys such as `download_progress`, or an object under `progress`. */
export type Progress = Record<string, string | Record<string, string>>;

/** Uses LXD's field names. `err_code` and `requestor` are present only if the server sends them. */
export type RedactedOperation = {
  id: string;
  class: string;
  description: string;
  created_at: string;
  updated_at: string;
  status: string;
  status_code: number;
  /** Paths by resource type. LXD returns null if there are no resources, and for a type without paths. */
  resources: Record<string, string[] | null> | null;
  /** Only the progress fields, or null if there are none. */
  metadata: Progress | null;
  may_cancel: boolean;
  err: string;
  location: string;
  err_code?: number;
  requestor?: { username: string; protocol: string; address: string };
};

const text = z
  .string()
  .catch('')
  .transform((value) => clip(value));
const name = z
  .string()
  .catch('')
  .transform((value) => clip(value, MAX_NAME));
const fields = z.record(z.string(), z.unknown()).nullish().catch(null);

const Raw = z.object({
  id: z.string().regex(UUID),
  class: name,
  description: text,
  created_at: name,
  updated_at: name,
  status: name,
  status_code: z.number(),
  resources: fields,
  metadata: fields,
  may_cancel: z.boolean().catch(false),
  err: z.string().catch(''),
  location: name,
  err_code: z.number().optional().catch(undefined),
  requestor: z.object({ username: name, protocol: name, address: name }).optional().catch(undefined),
});

const MAX_KINDS = 16;
const MAX_PATHS = 100;
const MAX_PROGRESS = 200;
const KIND = /^[a-z][a-z_-]{0,39}$/;
const PROGRESS_KEY = /^[a-z0-9_]{0,60}_progress$/;
/**
 * The allowed keys of the `progress` object. Source: shared/ioprogress and `SetProgressMetadata` in LXD and
 * Incus.
 */
const PROGRESS_PARTS = ['percent', 'speed', 'processed', 'stage'];

/** Redacts an operation from an LXD response or event. Returns null if it is invalid. */
export function redactOperation(raw: unknown): RedactedOperation | null {
  const parsed = Raw.safeParse(raw);
  if (!parsed.success) return null;
  const { resources, metadata, err_code, requestor, ...rest } = parsed.data;
  return {
    ...rest,
    err: clip(errorOfOperation(rest)),
    resources: resources === null || resources === undefined ? null : redactResources(resources),
    metadata: rest.class === 'token' || !metadata ? null : progressIn(metadata),
    ...(err_code !== undefined && { err_code }),
    ...(requestor !== undefined && { requestor }),
  };
}

function redactResources(raw: Record<string, unknown>): Record<string, string[] | null> {
  const kinds = Object.entries(raw).filter(([kind]) => KIND.test(kind));
  return Object.fromEntries(
    kinds.slice(0, MAX_KINDS).map(([kind, paths]) => [kind, Array.isArray(paths) ? pathsIn(paths) : null]),
  );
}

const pathsIn = (raw: readonly unknown[]): string[] =>
  raw.slice(0, MAX_PATHS).flatMap((path) => (typeof path === 'string' ? (toApiPath(path) ?? []) : []));

function progressIn(metadata: Record<string, unknown>): Progress | null {
  const progress: Progress = {};
  for (const [key, value] of Object.entries(metadata)) {
    if (key === 'progress') {
      const parts = partsOf(value);
      if (parts !== null) progress[key] = parts;
    } else if (PROGRESS_KEY.test(key) && typeof value === 'string') progress[key] = clip(value, MAX_PROGRESS);
  }
  return Object.keys(progress).length === 0 ? null : progress;
}

const Parts = z.record(z.string(), z.unknown());

function partsOf(raw: unknown): Record<string, string> | null {
  const parsed = Parts.safeParse(raw);
  if (!parsed.success) return null;
  const parts = PROGRESS_PARTS.flatMap((part) => {
    const value = parsed.data[part];
    return typeof value === 'string' ? [[part, clip(value, MAX_PROGRESS)] as const] : [];
  });
  return parts.length === 0 ? null : Object.fromEntries(parts);
}
