import { AuditKind } from '#core/wire/audit.ts';
import { AuthMethod } from '#core/wire/session.ts';

export const StoredAuditKind = AuditKind;
export type StoredAuditKind = AuditKind;

export const StoredAuthMethod = AuthMethod;
export type StoredAuthMethod = AuthMethod;
