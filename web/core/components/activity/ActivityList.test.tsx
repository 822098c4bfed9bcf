import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { ChangeDescription } from './ActivityList.tsx';

it.each([
  ['answering', 'answering', 'silent', 'stopped responding'],
  ['status', 'Online', 'Offline', 'Online → Offline'],
] as const)('says only what was observed about a change of %s', (kind, before, after, text) => {
  const change = { id: 1, atMs: 0, kind, member: 'a', before, after, note: null, sinceMs: null };
  expect(renderToStaticMarkup(<ChangeDescription change={change} hideMember />)).toContain(text);
});
