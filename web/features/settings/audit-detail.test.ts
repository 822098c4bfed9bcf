import { expect, it } from 'vitest';
import { withClusterNames } from './audit-detail.ts';

const NAMES = new Map([
  ['prod', 'Production $1'],
  ['lab', 'The lab'],
]);

it.each([
  ['token-made', 'prod, viewer, for prod, gone, lab', 'prod, viewer, for Production $1, gone, The lab'],
  ['token-revoked', 'prod', 'prod'],
  ['display-link-made', 'Hall, for lab, for all clusters', 'Hall, for lab, for all clusters'],
  ['note-edited', 'note 7 of lab', 'note 7 of The lab'],
  ['instance-watch-changed', 'prod/lab of lab: watched', 'prod/lab of The lab: watched'],
  ['incident-acknowledged', 'incident 9d of lab: copy of prod', 'incident 9d of The lab: copy of prod'],
  ['silence-created', 'lab: move of prod', 'The lab: move of prod'],
  ['silence-created', 'prod of lab, every Sun at 03:00', 'prod of The lab, every Sun at 03:00'],
  ['silence-ended', 'all clusters: move of prod', 'all clusters: move of prod'],
  ['maintenance-started', '885fa870 lab: prod, lab', '885fa870 The lab: prod, lab'],
  ['action-begun', '885fa870 lab: stop prod', '885fa870 The lab: stop prod'],
  ['action-ended', '885fa870 lab: stop prod: done', '885fa870 The lab: stop prod: done'],
  ['log-in-refused', 'lab', 'lab'],
] as const)('names only the clusters in %s: %s', (kind, detail, shown) => {
  expect(withClusterNames({ kind, detail }, (id) => NAMES.get(id) ?? id)).toBe(shown);
});
