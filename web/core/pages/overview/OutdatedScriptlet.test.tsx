import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect, test } from 'vitest';
import { snapshotOf } from '~domain/testing/snapshots.ts';
import type { Grant } from '~wire/grant.ts';
import { OutdatedScriptlet } from './OutdatedScriptlet.tsx';

function shown(differs: Partial<Grant>): string {
  const snapshot = snapshotOf();
  const grant: Grant = { kind: 'restricted', projects: [], groups: [], scriptlet: true, ...differs };
  return renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <OutdatedScriptlet snapshot={{ ...snapshot, trust: { ...snapshot.trust, grant } }} />
      </MemoryRouter>
    </QueryClientProvider>,
  ).replaceAll(/<[^>]+>/g, '');
}

test('names what the scriptlet hides, and gives the command that updates it', () => {
  expect(shown({ scriptletLacks: ['volumes', 'user-keys'] })).toMatch(
    /custom volumes.*user\.rollcall\.watch.*rollcall enroll --scriptlet --name \S+ --local/,
  );
  expect(shown({ scriptletLacks: ['volumes', 'operations', 'user-keys'] })).toContain(
    'custom volumes, the errors of evacuations or the user.* keys',
  );
  expect(shown({ scriptletLacks: ['volumes'] })).not.toContain('user.');
});

test('renders nothing if an update would show no more', () => {
  expect(shown({})).toBe('');
});
