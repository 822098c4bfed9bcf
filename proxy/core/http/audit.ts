/** Writes audit log entries in the background. A failed write is logged and does not fail the request. */

import type { IncomingMessage } from 'node:http';
import type { ClientOf } from '../auth/client-address.ts';
import type { Viewer } from '../auth/viewer.ts';
import type { HistoryStore, StoreFailure } from '../history/store.ts';
import type { AuditKind } from '../wire/audit.ts';

export type Audit = {
  /** `from` is the request or the client's address. */
  add(
    kind: AuditKind,
    actor: Pick<Viewer, 'name' | 'by'>,
    from: IncomingMessage | string,
    detail?: string | null,
  ): void;
};

export type AuditDeps = {
  store: Pick<HistoryStore, 'addAudit'>;
  clientOf: ClientOf;
  onError(failure: StoreFailure): void;
  now(): number;
};

const MAX_NAME = 64;
const MAX_DETAIL = 200;

export function createAudit({ store, clientOf, onError, now }: AuditDeps): Audit {
  return {
    add(kind, { name, by }, from, detail = null) {
      const entry = {
        atMs: now(),
        kind,
        name: name === null ? null : truncate(name, MAX_NAME),
        by,
        address: typeof from === 'string' ? from : clientOf(from).address,
        detail: detail === null ? null : truncate(detail, MAX_DETAIL),
      };
      void store.addAudit(entry).then((written) => {
        if (!written.ok) onError(written.error);
      });
    },
  };
}

/** Truncates untrusted text and replaces lone surrogates, which cannot be stored. */
const truncate = (text: string, length: number): string =>
  (text.length > length ? `${text.slice(0, length - 1)}…` : text).toWellFormed();
