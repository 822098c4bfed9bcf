import { expect, it } from 'vitest';
import { fillPath } from './paths.ts';

const NAMES = { cluster: 'prod', page: 'api', 'notes/id': '7' };

it.each([
  ['/api/clusters/{cluster}/notes/{id}', '/api/clusters/prod/notes/7'],
  ['/wall/:cluster', '/wall/prod'],
  ['/docs/:page?', '/docs/api'],
])('fills %s', (pattern, path) => {
  expect(fillPath(pattern, NAMES)).toEqual({ path });
});

it('does not use the ID of another kind of object', () => {
  expect(fillPath('/api/incidents/{id}', NAMES)).toEqual({
    reason: expect.stringContaining('incidents/{id}'),
  });
});
