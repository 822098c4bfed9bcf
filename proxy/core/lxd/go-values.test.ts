import { expect, it } from 'vitest';
import { withoutGoValues } from './go-values.ts';

it.each([
  ['Cluster member not found {0 0 <nil> map[] {1 2}}', 'Cluster member not found'],
  ['Failed loading &{ID:3 Name:web Config:map[a:b]}: no such file', 'Failed loading: no such file'],
  ['Failed to start api.Instance{Name:"c1"}: no space left', 'Failed to start: no space left'],
  [
    'Failed loading &api.Instance{Name:"c1", Config:map[string]string{"a":"b"}, Profiles:[]string{"x"}}',
    'Failed loading',
  ],
  ['Not found {ID:0 Name:"web 1" Config:map[]}', 'Not found'],
  ['Failed with status %!d(string=Offline)', 'Failed with status'],
  ['Bad handle (0xc000123abc): <nil>', 'Bad handle'],
])('rewrites %j as %j', (text, told) => {
  expect(withoutGoValues(text)).toBe(told);
});

it.each([
  'Failed to connect to [fd42::1]:8443: context deadline exceeded',
  'Invalid value {"a": 1} for key [b]',
  '{0 0}',
])('leaves %j unchanged', (text) => {
  expect(withoutGoValues(text)).toBe(text);
});
