import { expect, it } from 'vitest';
import { MINUTE, NOW_MS } from '~domain/testing/snapshots.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import { renderLinks } from '#web/testing/render-component.tsx';
import { TopNote } from './PlotRow.tsx';

const TOP = {
  project: 'shop',
  name: 'db',
  rank: 'largest',
  last: 1,
  atMs: NOW_MS - 30 * MINUTE,
  member: 'h2',
} as const;

it.each<[ProblemSubject, string]>([
  [{ kind: 'member', name: 'h1', member: 'h1' }, 'h1/usage'],
  [{ kind: 'pool', name: 'local', member: 'h1' }, 'h1/storage'],
  [{ kind: 'pool', name: 'ceph', member: null }, 'h2/storage'],
])('links %o to one hour of %s', (subject, tab) => {
  const bounds = { fromMs: NOW_MS - 60 * MINUTE, toMs: NOW_MS };
  const links = renderLinks(<TopNote cluster="prod" line={{ subject, topInstance: TOP }} bounds={bounds} />);
  expect(links[1]).toContain(`/members/${tab}?range=1h&`);
});
