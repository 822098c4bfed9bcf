import { expect, it } from 'vitest';
import { termsOf } from '~domain/members/terms.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import { fullListOf } from './earlier-subjects.ts';

const member = (name: string): ProblemSubject => ({ kind: 'member', name, member: name });

it.each<[string, ProblemSubject[], string | null, string]>([
  ['one member', [member('h2')], 'h2', 'this member'],
  ['two members', [member('h2'), member('h3')], null, 'this cluster'],
  ['a pool', [{ kind: 'pool', name: 'local', member: 'h2' }], null, 'this cluster'],
])('labels the link for %s with the list that it opens', (_, subjects, search, scope) => {
  expect(fullListOf(subjects, termsOf(false))).toEqual({ search, label: expect.stringContaining(scope) });
});
