/** Schemas for `/api/audit`. */

import * as z from 'zod/mini';
import { AuthMethod } from './session.ts';

export const AuditKind = z.enum([
  'log-in',
  'log-in-refused',
  'log-out',
  'log-out-everywhere',
  'note-written',
  'note-edited',
  'note-deleted',
  'display-link-made',
  'display-link-revoked',
  'display-link-used',
  'token-made',
  'token-revoked',
  'action-begun',
  'action-ended',
  'problem-dismissed',
  'instance-watch-changed',
  'incident-acknowledged',
  'silence-created',
  'silence-ended',
  'cluster-added',
  'maintenance-started',
  'maintenance-command',
]);
export type AuditKind = z.infer<typeof AuditKind>;

/** The `address` of an entry that a CLI command wrote. Its `by` is `open`, because a command has no login. */
export const COMMAND_LINE = 'command line';

/** An audit log entry. Its text fields contain untrusted input and may be truncated. */
export const AuditEntry = z.object({
  id: z.number(),
  atMs: z.number(),
  kind: AuditKind,
  /** The user name, or the attempted name for a rejected login. Null for an anonymous user. */
  name: z.nullable(z.string()),
  by: AuthMethod,
  /** The client's IP address, or `command line` for a CLI command. */
  address: z.string(),
  /** Additional context, such as the affected note or the reason for a rejection. */
  detail: z.nullable(z.string()),
});
export type AuditEntry = z.infer<typeof AuditEntry>;

/** Response to `GET /api/audit`, newest first. `next` is the cursor of the next page. */
export const AuditResponse = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  entries: z.array(AuditEntry),
  next: z.nullable(z.string()),
});
export type AuditResponse = z.infer<typeof AuditResponse>;
