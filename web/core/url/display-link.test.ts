import { expect, it } from 'vitest';
import { parseDisplayToken, withDisplayToken } from './display-link.ts';

it.each(['', 'abc-_19'])('round-trips the token %j in the URL fragment only', (token) => {
  const url = new URL(withDisplayToken('/wall/prod?rotate=30s', token), 'http://rollcall.example');
  expect(parseDisplayToken(url.hash)).toBe(token);
  expect(url.pathname + url.search).toBe('/wall/prod?rotate=30s');
});

it.each(['', '#', '#display', '#x=1', '#?display=abc', 'display=abc'])('finds no token in %j', (fragment) => {
  expect(parseDisplayToken(fragment)).toBeNull();
});
