import type { Scope } from '../harness/scope.ts';
import type { Target } from './target.ts';

/** `costs` is keyed by column. `remark` says how the visit differed from what its name suggests. */
export type Visit = { name: string; costs: Record<string, number>; remark?: string };

/** `isFailure` distinguishes an error of the product from a feature that the site does not have. */
export type Omission = { name: string; reason: string; isFailure?: boolean };

export type PartContext = {
  scope: Scope;
  target: Target;
  /** How long each page stays open. */
  minutes: number;
  isSelected(name: string): boolean;
  progress(text: string): void;
};

export type Part = {
  /** The column that puts the worst visit first. */
  sortedBy: string;
  visitAll(context: PartContext): AsyncIterable<Visit | Omission>;
};
