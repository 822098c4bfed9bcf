import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ReasonCode } from '#core/wire/verdict.ts';
import { isRetrospective } from './record.ts';
import { CODES, KINDS } from './registry.ts';

it('lists every reason code in the manual', () => {
  const manual = readFileSync(new URL('../../../../docs/problems.md', import.meta.url), 'utf8');
  expect(CODES.filter((code) => !manual.includes(`\`${code}\``))).toEqual([]);
});

it('has a next step for every kind that is notified', () => {
  expect(CODES.filter((code) => KINDS[code].notifies !== 'none' && KINDS[code].nextStep === null)).toEqual(
    [],
  );
});

it('has a detector of the past for exactly the retrospective kinds', () => {
  for (const code of ReasonCode.options)
    expect(isRetrospective({ code }), code).toBe('detectPast' in KINDS[code]);
});
