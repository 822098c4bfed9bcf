import { expect, it } from 'vitest';
import { NO_SPARE_VOTER } from '~domain/account/spare-voters.ts';
import { MINUTE, NOW_MS, evacuated, offline, online, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import { summaryOf } from '~domain/verdict/cluster-summary.ts';
import type { Member } from '~wire/snapshot.ts';
import { renderText } from '#web/testing/render-component.tsx';
import { ClusterStatus } from './ClusterStatus.tsx';

const VOTER = ['database'];

function statusWith(third: Member): string {
  const members = [online('node-1', ['database-leader', ...VOTER]), online('node-2', VOTER), third];
  return renderText(<ClusterStatus cluster={summaryOf(snapshotOf({ members }), NOW_MS)} />);
}

it.each([
  ['has lost its vote', { roles: [] }, true],
  ['is powered off', { roles: VOTER, probe: silent({ forMs: MINUTE }) }, true],
  ['still votes', { roles: VOTER }, false],
])('says whether another voter may fail while an evacuated member %s', (_case, overrides, warns) => {
  expect(statusWith(evacuated('node-3', undefined, overrides)).includes(NO_SPARE_VOTER)).toBe(warns);
});

it('states the quorum once if a member is down', () => {
  const text = statusWith(offline('node-3', undefined, { roles: VOTER }));
  expect(text).toContain('2 of 3 voters up');
  expect(text).not.toContain(NO_SPARE_VOTER);
});
