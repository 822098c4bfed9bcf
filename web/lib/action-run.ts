/** An action that was begun, in a sentence. Pure. */
import { describeAction, partsOfAction } from '~domain/action.ts';
import { instanceLabel } from '~domain/instance.ts';
import type { ActionRun } from '~wire/action.ts';
import { type Piece, splitAtNames } from './foreign.ts';

/** `ana is evacuating node-3`, `ana evacuated node-3: 5 instances moved`: what is from outside is apart from the rest. */
export function runPieces(run: ActionRun): Piece[] {
  const parts = partsOfAction(run.action);
  return splitAtNames(describeAction({ ...run, ...parts }), [run.by ?? '', parts.what]);
}

/** `, 3 of 7; db-1 moves to node-2`, of what goes on. */
export function progressPieces({ state, progress, moving }: ActionRun): Piece[] {
  if (state !== 'running') return [];
  const count = progress === null || progress.total === 0 ? '' : `, ${progress.done} of ${progress.total}`;
  // The cluster may name the last one for a moment longer.
  const isOver = progress !== null && progress.total > 0 && progress.done === progress.total;
  if (moving === null || isOver) return count === '' ? [] : [{ text: count, name: false }];
  return [
    { text: `${count}; `, name: false },
    { text: instanceLabel({ project: moving.project ?? 'default', name: moving.instance }), name: true },
    { text: ' moves to ', name: false },
    { text: moving.to, name: true },
  ];
}
