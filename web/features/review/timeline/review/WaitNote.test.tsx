import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { statusHistoryOf } from '~domain/testing/status-history.ts';
import { WaitNote } from './WaitNote.tsx';

it('explains waits only for a range that has one', () => {
  const silent = { status: 'Online', ours: 'silent' } as const;
  const statusHistory = statusHistoryOf({
    members: {
      a: [
        { ...silent, fromMs: 0 },
        { ...silent, fromMs: 100, isWaiting: true },
        { ...silent, fromMs: 200 },
      ],
    },
  });
  const notes = [0, 150, 200].map((fromMs) =>
    renderToStaticMarkup(<WaitNote statusHistory={statusHistory} range={{ fromMs, toMs: fromMs + 100 }} />),
  );
  expect(notes).toEqual(['', expect.stringContaining('waiting for an upgrade'), '']);
});
