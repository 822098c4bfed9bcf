import * as z from 'zod/mini';

export const StoredAuditKind = z.enum([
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
export type StoredAuditKind = z.infer<typeof StoredAuditKind>;

export const StoredAuthMethod = z.enum(['open', 'account', 'oidc', 'header', 'display', 'token']);
export type StoredAuthMethod = z.infer<typeof StoredAuthMethod>;
