import type { DataGapCause } from '#core/wire/history-point.ts';

/** A description of each cause, without final punctuation so that it can be embedded in a sentence. */
export const DATA_GAP_LABELS: Readonly<Record<DataGapCause, string>> = {
  'not-running': 'Rollcall was stopped',
  reloading: 'Rollcall was reloading its configuration',
  unanswered: 'no server reported its status',
  asleep: "Rollcall's machine was asleep",
  'not-recorded': 'the history could not be written',
};
