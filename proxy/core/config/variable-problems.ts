/** Reports unset variables in the configuration, and hides expanded values in errors and warnings. */

import type { ConfigFile } from './config-file.ts';
import { type ConfigDiagnostics, HIDDEN, type Problem, QUOTED } from './problems.ts';

/** A shorter value would also match the words of a message. */
const MIN_REPLACED_LENGTH = 4;

export function warnOfUnsetVariables(file: ConfigFile, findings: ConfigDiagnostics): void {
  for (const { path, name, value } of file.variables) {
    if (value !== undefined) continue;
    findings.warning(
      file.spot(path),
      `the environment variable ${name} is not set, so \${${name}} stays as text`,
      `set it and restart Rollcall, or write $\${${name}} if you mean this text`,
    );
  }
}

/**
 * Names the variables of an option in place of its value, because any of them can be a secret. Everything in
 * quotes is hidden, since a message can quote a part of the value, or a normalized form.
 */
export function hideVariables(problems: readonly Problem[], file: ConfigFile): Problem[] {
  if (problems.length === 0) return [];
  const uses = file.variables.flatMap(({ path, name, value }) =>
    value === undefined ? [] : { key: file.spot(path).key, reference: `\${${name}}`, value: value.trim() },
  );
  return problems.map((problem) => {
    const own = uses.filter(({ key }) => key === problem.key);
    if (own.length === 0) return problem;
    const what = own
      .filter(({ value }) => value.length >= MIN_REPLACED_LENGTH)
      .toSorted((a, b) => b.value.length - a.value.length)
      .reduce(
        (text, { value, reference }) => text.replaceAll(value, () => reference),
        problem.what.replace(QUOTED, HIDDEN),
      );
    const references = [...new Set(own.map(({ reference }) => reference))].join(', ');
    return { ...problem, what, remedy: `${problem.remedy} (the value uses ${references})` };
  });
}
