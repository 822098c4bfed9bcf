/** Compares two snapshots that have been flattened into lists of labeled values. */

import { formatShare } from '#web/lib/text/units.ts';

export type FactValue = {
  /** The display text, or null if the value is absent. */
  text: string | null;
  /** Compared instead of `text`, when the text has too much or too little detail. */
  data?: unknown;
  /** A numeric value, and the test for whether a change in it is significant. */
  step?: { value: number; isSignificant(previous: number, next: number): boolean };
  /** If set, a null `text` means unknown and never counts as a difference. */
  measured?: true;
  /** Marks a metric that fluctuates constantly and is reported only on a significant change. */
  kind?: 'number';
};

/**
 * One labeled value from a snapshot. `path` identifies the same value in both snapshots, and `member` is
 * absent for cluster-wide values.
 */
export type Fact = FactValue & { path: readonly string[]; label: string; member?: string };

/** `before` and `after` are display text, or null if the value was absent at that time. */
export type Difference = {
  kind: 'fact' | 'number';
  path: readonly string[];
  member: string | null;
  label: string;
  before: string | null;
  after: string | null;
};

/** Returns the differences in the order of `after`, followed by the values that exist only in `before`. */
export function differences(before: readonly Fact[], after: readonly Fact[]): Difference[] {
  const [previous, next] = [byPath(before), byPath(after)];
  return [...new Set([...next.keys(), ...previous.keys()])].flatMap((key): Difference[] => {
    const [a, b] = [previous.get(key), next.get(key)];
    const fact = b ?? a;
    if (fact === undefined || !differ(a, b)) return [];
    const { kind = 'fact', path, member = null, label } = fact;
    return [{ kind, path, member, label, before: a?.text ?? null, after: b?.text ?? null }];
  });
}

const byPath = (facts: readonly Fact[]): Map<string, Fact> =>
  new Map(facts.map((fact) => [fact.path.join('\n'), fact]));

const NONE: FactValue = { text: null };

function differ(a: FactValue = NONE, b: FactValue = NONE): boolean {
  if ((a.measured ?? b.measured) && (a.text === null || b.text === null)) return false;
  if (a.step !== undefined && b.step?.isSignificant(a.step.value, b.step.value)) return true;
  // Compare the data, because different lists can have the same display text.
  return JSON.stringify(dataOf(a)) !== JSON.stringify(dataOf(b));
}

function dataOf({ data, step, text }: FactValue): unknown {
  if (data !== undefined) return data;
  return step === undefined ? text : null;
}

export const yesNo = (flag: boolean | null): string | null => (flag === null ? null : flag ? 'yes' : 'no');

/** Creates a numeric value that differs only when `isSignificant` returns true. */
export const measured = (
  value: number | null,
  format: (value: number) => string,
  isSignificant: (previous: number, next: number) => boolean,
): FactValue => ({
  measured: true,
  ...(value === null ? NONE : { text: format(value), step: { value, isSignificant } }),
});

const MIN_PERCENTAGE_POINTS = 5;

/**
 * Creates a percentage from a fraction between 0 and 1. The threshold applies to the rounded value that is
 * displayed.
 */
export const measuredShare = (share: number | null): FactValue => ({
  ...measured(
    share,
    formatShare,
    (previous, next) =>
      Math.abs(Math.round(next * 100) - Math.round(previous * 100)) >= MIN_PERCENTAGE_POINTS,
  ),
  kind: 'number',
});
