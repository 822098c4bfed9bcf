import { expect, it } from 'vitest';
import { parseDisplayLink, withDisplayToken } from './display-link.ts';

it.each(['', 'abc-_19'])('round-trips the token %j in the URL fragment only', (token) => {
  const url = new URL(withDisplayToken('/wall/prod?rotate=30s', token), 'http://rollcall.example');
  expect(parseDisplayLink(url)?.token).toBe(token);
  expect(url.pathname + url.search).toBe('/wall/prod?rotate=30s');
});

it.each(['', '#', '#display', '#x=1', '#?display=abc', 'display=abc'])('finds no token in %j', (fragment) => {
  expect(parseDisplayLink({ search: '', hash: fragment })).toBeNull();
});

const TOKEN = 'abc-_19'.padEnd(43, 'x');

it.each([
  ['?zone=Europe/Berlin', '', '?zone=Europe/Berlin'],
  ['', '&', ''],
  ['', '&theme=light', '?theme=light'],
  ['', '?theme=light&scale=2', '?theme=light&scale=2'],
  ['?theme=dark&rotate=5s', '?theme=light', '?theme=light&rotate=5s'],
  ['', '&them=light', '?them=light'],
  ['', `?theme=light#display=${TOKEN}`, '?theme=light'],
  ['', `&display=${TOKEN}&${TOKEN}&theme=light${TOKEN}`, ''],
])('merges the query %j and the appended %j into %j', (search, appended, merged) => {
  expect(parseDisplayLink({ search, hash: `#display=${TOKEN}${appended}` })).toEqual({
    token: TOKEN,
    search: merged,
  });
});
