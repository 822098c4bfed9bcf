import { expect, it } from 'vitest';
import { UNCONFIRMED_CLOCK } from '~domain/problems/kinds/recording.ts';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import { renderLinks, renderText } from '#web/testing/render-component.tsx';
import { RecordingNote } from './RecordingNote.tsx';

const noteFor = (reason: string) => (
  <RecordingNote recording={{ state: 'failing', sinceMs: NOW_MS, reason, firstMs: null }} nowMs={NOW_MS} />
);

it('links to the steps for an unconfirmed clock, instead of advising to wait', () => {
  expect(renderText(noteFor(UNCONFIRMED_CLOCK))).not.toContain('resumes automatically');
  expect(renderLinks(noteFor(UNCONFIRMED_CLOCK))).toEqual(['/docs/store#clock-behind-the-history']);
  expect(renderText(noteFor('the disk is full'))).toContain('resumes automatically');
});
