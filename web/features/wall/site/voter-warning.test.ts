import { expect, it } from 'vitest';
import { voterWarnings } from './voter-warning.ts';

it('says nothing while another voter may fail', () => {
  expect(voterWarnings([{ name: 'prod', spareVoters: 1 }, { name: 'nas' }])).toEqual([]);
});

it('names the clusters without a spare voter, or counts them if there is no room', () => {
  const clusters = ['prod', 'lab'].map((name) => ({ name, spareVoters: 0 }));
  expect(voterWarnings([...clusters, { name: 'nas' }]).slice(0, 3)).toEqual([
    'prod and lab: no other voter may fail, or the database stops',
    'prod and lab: no other voter may fail',
    '2 clusters: no other voter may fail',
  ]);
});
