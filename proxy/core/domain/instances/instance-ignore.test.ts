import { expect, test } from 'vitest';
import type { Described } from '../problems/finding.ts';
import { CLUSTER } from '../problems/kind.ts';
import { CODES, KINDS } from '../problems/registry.ts';
import { boundIgnore, ignoreWarning, ignoredCodes, isIgnorable } from './instance-ignore.ts';

test('accepts spaces, any letter case, repeats and empty entries', () => {
  const value = ' OOM-kills , ,snapshot-overdue,oom-kills,';
  expect(ignoredCodes(value)).toEqual(['oom-kills', 'snapshot-overdue']);
  expect(ignoreWarning(value)).toBeNull();
});

test.each([
  ['instance-memory-ful', /not a known code.*mean instance-memory-full/],
  ['*', /not a known code.*Use instance-memory-full/],
  ['clock-skew', /cannot be ignored/],
  ['instance-stopped', /cannot be ignored/],
  ['backup-failed,constructor', /"backup-failed", "constructor" are not/],
])('warns of %s, and applies the other entries', (entries, warning) => {
  expect(ignoreWarning(`${entries},oom-kills`)).toMatch(warning);
  expect(ignoredCodes(`${entries},oom-kills`)).toEqual(['oom-kills']);
});

test('cuts a long value, and warns of it', () => {
  const value = boundIgnore(`oom-kills${','.repeat(5000)}snapshot-overdue`);
  expect(value).toHaveLength(200);
  expect(ignoredCodes(value)).toEqual(['oom-kills']);
  expect(ignoreWarning(value)).not.toBeNull();
  expect(boundIgnore('😀'.repeat(200)).isWellFormed()).toBe(true);
});

const subject: Described['subject'] = { kind: 'instance', name: 'db', project: 'default', member: 'node-1' };

test.each(CODES.filter(isIgnorable))('the advice for %s names the key after the real step', (code) => {
  const [step, ...rest] = KINDS[code].nextStep?.({ code, subject, params: {} }).split('. ') ?? [];
  expect(step).not.toContain('user.rollcall');
  expect(rest.at(-1)).toContain(`user.rollcall.ignore=${code} `);
});

test.each<Described>([
  { code: 'operation-stuck', subject: CLUSTER, params: {} },
  { code: 'backup-failed', subject, params: {} },
])('the advice for $code omits the key where it has no effect', (problem) => {
  expect(KINDS[problem.code].nextStep?.(problem)).not.toContain('user.rollcall');
});
