import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DAY, NOW_MS, instance } from '~domain/testing/snapshots.ts';
import { CopyFacts } from './CopyFacts.tsx';

test("gives an export's time as that of its data, because a client can download an old backup", () => {
  const exportedAtMs = NOW_MS - 3 * DAY;
  const html = renderToStaticMarkup(
    <CopyFacts instance={instance('db', 'node-1', { exportedAtMs })} nowMs={NOW_MS} />,
  );
  expect(html).toContain(`with data from <time dateTime="${new Date(exportedAtMs).toISOString()}"`);
});
