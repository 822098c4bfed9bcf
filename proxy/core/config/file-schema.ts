import { z } from 'zod';
import { suggest } from '../domain/text/suggest.ts';
import type { ConfigFile } from './config-file.ts';
import { RootOptions } from './options/root.ts';
import { type ConfigDiagnostics, quote } from './problems.ts';
import type { SettingPath } from './section.ts';

/** Reports unknown keys, missing keys and values of the wrong type. `Section` reports invalid values. */
export function reportShape(file: ConfigFile, findings: ConfigDiagnostics): void {
  if (file.data === null) {
    findings.problem(file.spot([]), 'the file is empty', 'add clusters to it, or remove the file');
    return;
  }
  const { error } = RootOptions.safeParse(file.data, { error: listKnownKeys });
  const issues = error?.issues.filter(({ code }) => code !== 'custom') ?? [];
  // Report only the first issue per path, because zod can report one value as both the wrong type and too
  // short.
  const firstOf = new Map(issues.toReversed().map((issue) => [JSON.stringify(issue.path), issue]));
  for (const issue of issues) {
    if (firstOf.get(JSON.stringify(issue.path)) === issue) reportIssue(issue, file, findings);
  }
}

function reportIssue(issue: z.core.$ZodIssue, file: ConfigFile, findings: ConfigDiagnostics): void {
  if (issue.code === 'unrecognized_keys') {
    if (issue.keys.length > MAX_UNKNOWN_OPTIONS) {
      const what = `has ${issue.keys.length} unknown options`;
      findings.problem(file.spot(issue.path), what, 'check that this is a configuration file for Rollcall');
      return;
    }
    for (const key of issue.keys) {
      const known = issue.message.split(',');
      const suggestion = suggest(key, known);
      const remedy = suggestion === undefined ? `use ${known.join(', ')}` : `did you mean ${suggestion}?`;
      findings.problem(file.spot([...issue.path, key]), UNKNOWN_OPTION, remedy);
    }
    return;
  }
  const spot = file.spot(issue.path);
  if (issue.code === 'too_small') {
    if (issue.origin === 'string') findings.problem(spot, 'is empty', 'give it a value or remove the line');
    else findings.problem(spot, 'is an empty list', issue.message);
    return;
  }
  const value = file.value(issue.path);
  const expected = issue.code === 'invalid_type' ? (TYPE_LABELS.get(issue.expected) ?? A_MAP) : A_MAP;
  if (value === undefined) findings.problem(spot, 'is missing', `add ${expected}`);
  else findings.problem(spot, `is ${describe(value, issue.path)}`, `use ${expected}`);
}

const MAX_UNKNOWN_OPTIONS = 20;
export const UNKNOWN_OPTION = 'unknown option';
const A_MAP = 'a map (lines of "key: value")';
const TYPE_LABELS = new Map<string, string>([
  ['string', 'a single value'],
  ['array', 'a list (lines that start with "- ")'],
]);

function describe(value: unknown, path: SettingPath): string {
  // A single value in place of a channel or check is probably its URL, which is a secret.
  const mayBeSecret = (path[0] === 'alerts' && path.length <= 3) || path[2] === 'maintenance';
  if (typeof value === 'string' && value !== '' && mayBeSecret) return 'a single value';
  if (typeof value === 'string') return value === '' ? 'empty' : `the single value ${quote(value)}`;
  return Array.isArray(value) ? 'a list' : 'a map';
}

/** Puts the keys of a map in the message, because a finished issue no longer refers to its schema. */
const listKnownKeys: z.core.$ZodErrorMap = ({ inst }) =>
  inst instanceof z.ZodObject ? Object.keys(inst.shape).join(',') : undefined;
