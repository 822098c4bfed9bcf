/**
 * Ties an override to the failures that the operator saw, so that it does not cover later or larger ones. A
 * cause is a code and a subject, optionally followed by a line with its severity.
 */

import { exceeds } from '#core/domain/placement/risks.ts';
import type { Risks } from '#core/wire/action.ts';
import type { Gate } from '#core/wire/maintenance-run.ts';

export const causesOfRisks = (risks: Risks): string[] =>
  Object.entries(risks).map(([key, severity]) => `${key}\n${severity}`);

function parse(cause: string): { key: string; severity: number } {
  const [, key = cause, severity = 1] = /^(.*)\n(\d+)$/s.exec(cause) ?? [];
  return { key, severity: Number(severity) };
}

function covers(accepted: string, cause: string): boolean {
  const [before, now] = [parse(accepted), parse(cause)];
  return before.key === now.key && !exceeds(now.key, now.severity, before.severity);
}

/** A stored gate can lack causes. Its override then lasts only until the next check. */
const causesOf = ({ causes = [] }: Gate): string[] => (causes.length > 0 ? causes : ['unspecified']);

const acceptedFor = ({ id }: Gate, overrides: readonly string[]): string[] =>
  overrides.flatMap((key) => (key.startsWith(`${id}\n`) ? key.slice(id.length + 1) : []));

export const isCoveredBy = (causes: readonly string[], accepted: readonly string[]): boolean =>
  causes.every((cause) => accepted.some((each) => covers(each, cause)));

/** Records the severities that the operator has `seen`, which can be lower than the current ones. */
export const overridesFor = (gate: Gate, seen: readonly string[] = []): string[] =>
  causesOf(gate).map((cause) => `${gate.id}\n${seen.find((each) => covers(each, cause)) ?? cause}`);

export const withOverrides = (gates: readonly Gate[], overrides: readonly string[]): Gate[] =>
  gates.map((gate) => {
    const { id, label, state, message } = gate;
    if (state === 'passed') return { id, label, state, message };
    const causes = causesOf(gate);
    const isCovered = isCoveredBy(causes, acceptedFor(gate, overrides));
    return { id, label, state: isCovered ? 'overridden' : state, message, causes };
  });

/** An override ends when its gate passes or its failure outgrows it. It does not return with that failure. */
export const remainingOverrides = (overrides: readonly string[], gates: readonly Gate[]): string[] =>
  overrides.filter((override) => !gates.some((gate) => endsOverride(gate, override)));

const endsOverride = (gate: Gate, override: string): boolean =>
  acceptedFor(gate, [override]).some(
    (accepted) =>
      gate.state === 'passed' ||
      causesOf(gate).some((cause) => parse(cause).key === parse(accepted).key && !covers(accepted, cause)),
  );
