import { expect, test } from 'vitest';
import { warning } from '~domain/testing/snapshots.ts';
import { eventsNear } from '../navigation/cursor.ts';
import { buildHistory, collapseWarnings } from '../timeline-data.ts';
import { groupWarnings, lastingWarnings } from './lasting-warnings.ts';

const bounds = { fromMs: 1000, toMs: 2000 };
const warnings = [
  warning('a', { type: 'No swap accounting', location: 'node-1', firstSeenAtMs: 0 }),
  warning('b', { type: 'No swap accounting', location: 'node-2', firstSeenAtMs: 0 }),
  warning('c', { type: 'Pool unavailable', severity: 'high', firstSeenAtMs: 10 }),
  warning('d', { type: 'Time skew', severity: 'unheard-of', firstSeenAtMs: 1500 }),
];
const live = { changes: [], operations: [], members: [], actions: [], warnings };
const history = buildHistory(
  null,
  true,
  { entries: [], changes: [], occurrences: [], live },
  { member: '', text: '', kinds: [] },
);
const lasting = lastingWarnings(history.events, bounds);

test('groups lasting warnings across members, most severe first', () => {
  expect(groupWarnings(lasting)).toMatchObject([
    { shape: 'offline', members: ['node-1'] },
    { shape: null, members: ['node-1', 'node-2'] },
  ]);
});

test('does not count a warning that ends within the range as lasting', () => {
  const ended = history.events.map((event) => ({ ...event, endMs: 1999 }));
  expect(lastingWarnings(ended, bounds)).toEqual([]);
});

test('still draws severe warnings and those that begin within the range', () => {
  const keys = lasting.map(({ key }) => key);
  const drawn = collapseWarnings(history, keys).byRow.get('warnings');
  expect(drawn?.map(({ shape }) => shape)).toEqual(['offline', 'attention']);
});

test('describes the most severe warning first under the cursor', () => {
  const near = eventsNear(history.events, 1800, bounds, 1000, 6);
  expect(near.map(({ shape }) => shape)).toEqual(['offline', 'attention', null, null]);
});
