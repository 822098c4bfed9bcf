import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect, it } from 'vitest';
import { MINUTE, NOW_MS } from '~domain/testing/snapshots.ts';
import type { ReasonCode } from '~wire/verdict.ts';
import { Reasons } from './Reasons.tsx';

const render = (code: ReasonCode, text: string): string =>
  renderToStaticMarkup(
    <MemoryRouter>
      <Reasons
        reasons={[{ code, text, level: 'notice', members: ['node-7'], sinceMs: NOW_MS - MINUTE }]}
        nowMs={NOW_MS}
      />
    </MemoryRouter>,
  );

it('adds the start time only to a reason that does not state it', () => {
  expect(render('instance-error', 'db-1 is in Error on node-7.')).toContain('<time');
  expect(render('instance-stopped', 'db-1 stopped at 03:11:07 UTC.')).not.toContain('<time');
});

it('keeps punctuation in the same box as the name before it', () => {
  expect(render('instance-error', 'db-1 is in Error on node-7. Check it.')).toContain(
    '</bdi>.</span> Check it.',
  );
});
