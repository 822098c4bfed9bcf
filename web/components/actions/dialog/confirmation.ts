/** The user's confirmation of a preview. It is discarded when the action changes or the preview gets worse. */
import type { ActionPreview, Risks } from '~wire/action.ts';

export type Confirmation = {
  /** Identifies the action that `risks` belongs to. */
  actionKey: string;
  /** The risks of the preview on screen. Null until the first one has loaded. */
  risks: Risks | null;
  worsened: boolean;
  typed: string;
  /** The checkbox that confirms a worsened preview if there is nothing to type. */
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

/** Returns `confirmation` itself if nothing changed. */
export function trackPreview(
  confirmation: Confirmation,
  actionKey: string,
  risks: Risks | null,
): Confirmation {
  if (actionKey !== confirmation.actionKey) return newConfirmation(actionKey, risks);
  const previous = confirmation.risks;
  if (risks === null || risks === previous) return confirmation;
  const isWorse =
    previous !== null && Object.entries(risks).some(([key, level]) => level > (previous[key] ?? 0));
  return { ...(isWorse ? requireReview(confirmation) : confirmation), risks };
}

export const isConfirmed = (
  { worsened, typed, reviewed }: Confirmation,
  { toType }: Pick<ActionPreview, 'toType'>,
): boolean => (toType === null ? !worsened || reviewed : typed === toType);
