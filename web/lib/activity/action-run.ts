/** Describes an action run in a sentence. */

import { describeAction, partsOfAction } from '~domain/activity/action.ts';
import { instanceLabel } from '~domain/instances/instance.ts';
import { type SentencePart, splitAtNames } from '~domain/text/split-at-names.ts';
import type { ActionRun } from '~wire/action.ts';

/** Splits a sentence such as `ana is evacuating node-3` into plain text and untrusted names. */
export function runPieces(run: ActionRun): SentencePart[] {
  const parts = partsOfAction(run.action);
  return splitAtNames(describeAction({ ...run, ...parts }), [run.by ?? '', parts.what]);
}

/**
 * Returns the progress text to append to the description of a running action, such as `, 3 of 7; db-1 moves
 * to node-2`.
 */
export function progressPieces({ state, progress, moving }: ActionRun): SentencePart[] {
  if (state !== 'running') return [];
  const count = progress === null || progress.total === 0 ? '' : `, ${progress.done} of ${progress.total}`;
  // The cluster can keep reporting the last move briefly after it has finished.
  const isOver = progress !== null && progress.total > 0 && progress.done === progress.total;
  if (moving === null || isOver) return count === '' ? [] : [{ text: count, name: false }];
  return [
    { text: `${count}; `, name: false },
    { text: instanceLabel({ project: moving.project ?? 'default', name: moving.instance }), name: true },
    { text: ' moves to ', name: false },
    { text: moving.to, name: true },
  ];
}
