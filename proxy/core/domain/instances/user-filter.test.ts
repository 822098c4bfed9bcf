import { expect, it } from 'vitest';
import { splitUserTerms } from './user-filter.ts';

it.each<[text: string, terms: string[], rest: string]>([
  ['web user.team=billing user.env=a=b', ['user.team=billing', 'user.env=a=b'], 'web'],
  ['user.owner="Ana Lee" node-2', ['user.owner=Ana Lee'], 'node-2'],
  ['user.owner="Ana L', ['user.owner=Ana L'], ''],
  ['user.team=', ['user.team='], ''],
  ['user.team superuser.a=b user.=c', [], 'user.team superuser.a=b user.=c'],
])('splits %s', (text, terms, rest) => {
  const split = splitUserTerms(text);
  expect([split.terms, split.rest.trim()]).toEqual([terms, rest]);
});
