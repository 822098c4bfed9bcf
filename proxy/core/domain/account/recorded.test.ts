import { expect, it } from 'vitest';
import type { AffectedInstance } from '#core/wire/review.ts';
import { listParams } from '../instances/instance-lists.ts';
import { episodesOf } from '../summary/episodes.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { accountOfEpisode } from './recorded.ts';

it('does not say that an instance kept running if the history shows its restart', () => {
  const outage = problemInterval('offline', 'node-2', 0, 30_000);
  const params = listParams('keptRunning', ['db', 'web']);
  const records = [
    outage,
    problemInterval('workload-down', 'node-2', 0, 30_000, { params, causedBy: outage.key }),
  ];
  const affected: AffectedInstance[] = [
    { project: 'default', name: 'db', member: 'node-2', effect: 'unknown', outcome: 'restarted' },
    { project: 'default', name: 'web', member: 'node-2', effect: 'unknown', outcome: 'keptRunning' },
  ];
  const groups = episodesOf(records, [], 0, 60_000).flatMap(
    (episode) => accountOfEpisode(episode, records, affected).instances,
  );
  expect(groups).toMatchObject([{ state: 'kept-running', count: 1, instances: [{ name: 'web' }] }]);
});
