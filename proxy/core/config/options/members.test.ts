import { expect, it } from 'vitest';
import { fileWith, parse, problemsOf } from '../testing/settings.ts';

const withMembers = (lines: string): string => fileWith({ members: `members:\n${lines}` });

it('reads member addresses by name', () => {
  const result = parse(withMembers('      node-1: https://10.0.0.1\n      node-2: "https://[fd42::2]:9443"'));
  expect(problemsOf(result)).toEqual([]);
  expect(result.ok && result.config.clusters[0]?.members).toEqual({
    'node-1': 'https://10.0.0.1:8443',
    'node-2': 'https://[fd42::2]:9443',
  });
});

it.each([
  [
    '      node-1: 10.0.0.1',
    /^rollcall\.yaml:8: clusters\[0\]\.members\."node-1": "10\.0\.0\.1" is not an https URL/,
  ],
  ['      node-1: [a, b]', /clusters\[0\]\.members\."node-1": is a list; use a single value/],
  ['      - https://10.0.0.1', /clusters\[0\]\.members: is a list; use a map/],
  [
    '      node-1: https://10.0.0.1\n      node-2: https://10.0.0.1:8443',
    /members\."node-2": "https:\/\/10\.0\.0\.1:8443" is already the address of "node-1"; give each member a unique address/,
  ],
])('rejects %j with one error', (lines, problem) => {
  expect(problemsOf(parse(withMembers(lines)))).toEqual([expect.stringMatching(problem)]);
});
