import { expect, it } from 'vitest';
import { incidentTitle } from './incident-title.ts';

it.each([
  [{ title: 'Quorum is lost', endedAtMs: null }, 'Quorum is lost'],
  [{ title: 'Quorum is lost', endedAtMs: 1 }, 'Quorum was lost'],
  [{ title: 'paris and share are offline', endedAtMs: 1 }, 'paris and share were offline'],
  [
    { title: 'The cluster went down', pastTitle: 'The cluster was down', endedAtMs: 1 },
    'The cluster was down',
  ],
])('titles %j as "%s"', (incident, title) => {
  expect(incidentTitle(incident)).toBe(title);
});
