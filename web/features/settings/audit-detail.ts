/** Reads the text of audit log entries. It has the IDs of clusters, which stay valid when a cluster is renamed. */

import type { AuditEntry, AuditKind } from '~wire/audit.ts';

type Entry = Pick<AuditEntry, 'kind' | 'detail'>;

/** Parses the detail of an action's start or end entry, such as `3f2a9c01 prod: evacuate node-3: done`. */
export function actionOf({ kind, detail }: Entry): { id: string; cluster: string; what: string } | null {
  if (kind !== 'action-begun' && kind !== 'action-ended') return null;
  const [, id, cluster, what] = /^([\da-f]{8}) (\S+): (.*)$/s.exec(detail ?? '') ?? [];
  return id === undefined || cluster === undefined || what === undefined ? null : { id, cluster, what };
}

/** `grafana, viewer, for prod, lab` */
const TOKEN = /^(.*, for )(.+)$/s;
/** `3f2a9c01 prod: node-3` */
const RUN = /^([\da-f]{8} )([^\s:]+)/;
/** `note 7 of prod`, `node-3 of prod: reason` or `prod: reason` */
const SUBJECT = /^([^:,]+ of |)([^\s:,]+)(?=$|[:,])/;

/** Each pattern captures the text before the IDs, and the IDs. The same word elsewhere is not a cluster. */
const CLUSTER_IDS: Readonly<Partial<Record<AuditKind, RegExp>>> = {
  'note-written': SUBJECT,
  'note-edited': SUBJECT,
  'note-deleted': SUBJECT,
  'display-link-made': TOKEN,
  'display-link-revoked': TOKEN,
  'token-made': TOKEN,
  'token-revoked': TOKEN,
  'action-begun': RUN,
  'action-ended': RUN,
  'problem-dismissed': SUBJECT,
  'instance-watch-changed': SUBJECT,
  'incident-acknowledged': SUBJECT,
  'silence-created': SUBJECT,
  'silence-ended': SUBJECT,
  'maintenance-started': RUN,
  'maintenance-command': RUN,
};

/** Returns the detail with the names of its clusters in place of their IDs. */
export function withClusterNames({ kind, detail }: Entry, nameOf: (id: string) => string): string | null {
  const pattern = CLUSTER_IDS[kind];
  if (detail === null || pattern === undefined) return detail;
  return detail.replace(
    pattern,
    (_, before: string, ids: string) => before + ids.split(', ').map(nameOf).join(', '),
  );
}
