import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { clustersQuery } from '#web/core/api/queries.ts';
import { renderText } from '#web/testing/render-component.tsx';
import { SilenceSubject } from './SilenceText.tsx';

it.each([
  [true, {}, 'nas'],
  [true, { instance: { project: 'default', name: 'db' } }, 'db in nas'],
  [false, {}, 'nas in nas'],
])('names a server once if it is standalone (%s, %j)', (standalone, scope, text) => {
  const client = new QueryClient();
  const key: readonly unknown[] = clustersQuery().queryKey;
  client.setQueryData(key, { clusters: [{ key: 'nas', name: 'nas', standalone }] });
  expect(renderText(<SilenceSubject of={{ cluster: 'nas', member: 'nas', ...scope }} />, { client })).toBe(
    text,
  );
});
