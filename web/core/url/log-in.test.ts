import { describe, expect, it } from 'vitest';
import { logInPath, nextOf } from './log-in.ts';

const nextIn = (path: string): string => nextOf(new URL(path, 'http://localhost').searchParams);

describe('the redirect after login', () => {
  it.each([
    '/',
    '/clusters/prod?at=2026-11-20T03:12:07Z&theme=dark',
    '/wall/lab?rotate=10s#x',
    '/clusters/a%2Fb',
  ])('returns to %s', (path) => {
    expect(nextIn(logInPath(path))).toBe(path);
  });

  it.each([
    '',
    'https://evil.example/',
    '//evil.example/',
    '/\\evil.example',
    '\\\\evil.example',
    '/\t/evil.example',
    '\n//evil.example',
    ' //evil.example',
    'javascript:alert(1)',
    'data:text/html,x',
    'clusters/prod',
    '@evil.example',
    '/login',
    '/login?next=%2Flogin',
    '/./login',
  ])('rejects external, relative and login URLs: %j', (next) => {
    expect(nextIn(logInPath(next))).toBe('/');
  });

  it('cannot leave the origin through dot segments', () => {
    expect(nextIn(logInPath('/..//evil.example'))).toBe('/');
    expect(nextIn(logInPath('/a/..//evil.example'))).toBe('/');
  });

  it('defaults to /', () => {
    expect(nextIn('/login')).toBe('/');
  });
});
