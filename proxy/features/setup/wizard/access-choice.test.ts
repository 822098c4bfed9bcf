import { expect, it } from 'vitest';
import { methodsFor } from './access-choice.ts';

it.each([
  ['scriptlets with routing', true, true, ['scriptlet', 'unrestricted']],
  ['scriptlets that affect every client', true, false, ['unrestricted', 'scriptlet']],
  ['no scriptlets', false, false, ['unrestricted']],
])('orders the methods for a server with %s', (_, hasScriptlets, hasRouting, expected) => {
  expect(methodsFor(hasScriptlets, hasRouting).map(({ method }) => method)).toEqual(expected);
});
