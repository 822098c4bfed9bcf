import { expect, it } from 'vitest';
import type { SilenceScope } from '../../wire/incident.ts';
import { MINUTE, offline, online, silent, snapshotOf } from '../testing/snapshots.ts';
import { assessmentOf } from './assessment.ts';

const members = [
  online('node-1', ['database-leader']),
  offline('node-2', MINUTE, { probe: silent({}, 'timeout') }),
  online('node-3', ['database-voter']),
];

it.each<[string, SilenceScope, string | null]>([
  ['the failed member', { member: 'node-2' }, 'silenced'],
  ['the whole cluster', { member: null }, 'silenced'],
  ['another member', { member: 'node-3' }, null],
  ['an instance', { member: null, instance: { project: 'default', name: 'db' } }, null],
])('applies a silence of %s before an incident has opened', (_case, silence, handling) => {
  const [item] = assessmentOf({ ...snapshotOf({ members }), silences: [silence] }).briefing;
  expect(item?.standing).toMatchObject({ handling });
});
