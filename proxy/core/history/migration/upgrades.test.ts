import { expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { third, three } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, blocked, silent, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { oldFactsOf } from '../testing/old-snapshots.ts';
import { momentAt } from './replay.ts';
import { upgrades } from './upgrades.ts';

const older = (name: string) => blocked(name, 'LXD version is older than other members');
const newer = blocked('node-2', 'LXD version is newer than other members', { probe: silent() });

it('stores the phase of an upgrade and the roles of the members, until its problem ends', async () => {
  const [startMs, endMs] = [NOW_MS, NOW_MS + 10 * MINUTE];
  const problem = problemInterval('blocked', 'node-3', startMs, endMs);
  const snapshot = snapshotOf({ members: [older('node-1'), newer, older('node-3')] });
  const store = await converted(upgrades, endMs + MINUTE, {
    facts: [
      ...oldFactsOf(snapshot, startMs),
      ...oldFactsOf(snapshotOf(third(three)), endMs),
      fact(problem.key, startMs, problem, 'problem'),
    ],
  });
  expect((await momentAt(store, 'prod', startMs + MINUTE))?.snapshot).toMatchObject({
    upgrade: { phase: 'waiting' },
    members: [{ upgrade: 'outdated' }, { upgrade: 'waiting' }, { upgrade: 'outdated' }],
  });
  expect((await momentAt(store, 'prod', endMs))?.snapshot).not.toHaveProperty('upgrade');
});
