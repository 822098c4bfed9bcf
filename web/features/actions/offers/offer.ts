import type { ActionKind } from '~wire/action.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';

export type FieldOption = { value: string; label: string; description?: string };

/** A form field. `name` is the property of the action that it sets. */
export type Field = { name: string; label: string } & (
  | { type: 'choice'; initial: string; options: readonly FieldOption[] }
  | { type: 'checkbox'; initial: boolean }
  | { type: 'text'; initial: string }
  | { type: 'names'; initial: readonly string[]; options: readonly string[] }
  | { type: 'config'; initial: string }
);

/**
 * An action that the user can choose, with the form fields that it needs. It must be plain data, because the
 * command palette compares offers as JSON.
 */
export type Offer = {
  /** The label of the menu item or button, such as `Evacuate`. */
  label: string;
  /** The name of the action's target, such as `node-3`. The dialog title shows it after `label`. */
  name: string;
  /** Defaults to `label`. */
  submitLabel?: string;
  /** Why the action is unavailable, or null. */
  disabledReason: string | null;
  /** The properties of the action that the form does not set. */
  preset: { kind: ActionKind } & Readonly<Record<string, unknown>>;
  /** The form fields. Empty for edit actions, whose fields are built from the server's current settings. */
  fields: readonly Field[];
};

export type OfferContext = { snapshot: ClusterSnapshot; verdict: Pick<Verdict, 'quorum'>; nowMs: number };
