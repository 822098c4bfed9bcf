/** Ties an override to the failures that the operator saw, so that it does not cover later ones. */
import type { Gate } from '../../../wire/maintenance-run.ts';

/** Free memory changes between any two checks. */
const SIZES = /\b[\d.,]+\s[KMGTP]?i?B\b/g;

/** A gate that lists no causes is identified by its message. */
const causesOf = ({ causes = [], message }: Gate): string[] =>
  causes.length > 0 ? causes : [message.replaceAll(SIZES, 'SIZE')];

export const overridesFor = (gate: Gate): string[] => causesOf(gate).map((cause) => `${gate.id}\n${cause}`);

export const withOverrides = (gates: readonly Gate[], overrides: readonly string[]): Gate[] =>
  gates.map((gate) => {
    const { id, label, state, message } = gate;
    if (state === 'passed') return { id, label, state, message };
    const isCovered = overridesFor(gate).every((key) => overrides.includes(key));
    return { id, label, state: isCovered ? 'overridden' : state, message, causes: causesOf(gate) };
  });

/** A failure that returns after its gate has passed is a new one. */
export const remainingOverrides = (overrides: readonly string[], gates: readonly Gate[]): string[] =>
  overrides.filter((key) => !gates.some(({ id, state }) => state === 'passed' && key.startsWith(`${id}\n`)));
