import { describe, expect, it } from 'vitest';
import { NO_SPARE_VOTER } from '~domain/account/spare-voters.ts';
import { MINUTE, NOW_MS, evacuated, offline, online, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import { summaryOf } from '~domain/verdict/cluster-summary.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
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

describe('the next steps of a row', () => {
  const problemOf = (key: string, members: number): ProblemSummary => ({
    key,
    level: 'degraded',
    title: `${key} has failed`,
    sinceMs: NOW_MS,
    standing: { instances: 1, members, handling: null },
    advice: `Check ${key}.`,
  });
  const problems = [problemOf('node-2', 1), problemOf('node-3', 1), problemOf('pool', 0)];
  const cluster = { ...summaryOf(snapshotOf(), NOW_MS), level: 'degraded', problems } as const;

  it.each([
    ['cover each server that is down', {}, ['Check node-2.', 'Check node-3.']],
    ["omit that of the headline's problem", { isInHeadline: true }, ['Check node-3.']],
    ['omit it too if the row repeats the problem', { isStepInHeadline: true }, ['Check node-3.']],
  ])('%s', (_case, props, steps) => {
    expect(renderText(<ClusterStatus cluster={cluster} {...props} />).match(/Check [\w-]+\./g)).toEqual(
      steps,
    );
  });
});
