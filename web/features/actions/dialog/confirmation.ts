/**
 * Tracks the user's confirmation of an action preview. The confirmation is reset when the action changes or
 * the preview shows new risks.
 */

import { isWorse } from '~domain/placement/risks.ts';
import type { ActionPreview, Risks } from '~wire/action.ts';

export type Confirmation = {
  /** Identifies the action that `risks` belongs to. */
  actionKey: string;
  /** The risks of the preview on screen. Null until the first one has loaded. */
  risks: Risks | null;
  worsened: boolean;
  typed: string;
  /**
   * Whether the user checked the box that accepts new risks. The box is shown if the action requires no typed
   * confirmation.
   */
  reviewed: boolean;
};

export const newConfirmation = (actionKey: string, risks: Risks | null = null): Confirmation => ({
  actionKey,
  risks,
  worsened: false,
  typed: '',
  reviewed: false,
});

export const requireReview = ({ actionKey, risks }: Confirmation): Confirmation => ({
  ...newConfirmation(actionKey, risks),
  worsened: true,
});

/** Updates the confirmation for the latest preview. Returns the same object if there is no change. */
export function trackPreview(
  confirmation: Confirmation,
  actionKey: string,
  risks: Risks | null,
): Confirmation {
  if (actionKey !== confirmation.actionKey) return newConfirmation(actionKey, risks);
  const previous = confirmation.risks;
  if (risks === null || risks === previous) return confirmation;
  const needsReview = previous !== null && isWorse(risks, previous);
  return { ...(needsReview ? requireReview(confirmation) : confirmation), risks };
}

export const isConfirmed = (
  { worsened, typed, reviewed }: Confirmation,
  { toType }: Pick<ActionPreview, 'toType'>,
): boolean => (toType === null ? !worsened || reviewed : typed === toType);
