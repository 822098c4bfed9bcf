import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Failure, FailureKind } from '../wire/snapshot.ts';
import { ConnectionError, mostRelevantFailure, toFailure } from './failure.ts';

const withCode = (code: string, message = 'it went wrong'): Error =>
  Object.assign(new Error(message), { code });
const kinds = FailureKind.options;
const failure = (kind: FailureKind): Failure => ({ kind, message: `${kind} happened` });

describe('toFailure', () => {
  it.each([
    ['ECONNREFUSED', 'refused'],
    ['EHOSTUNREACH', 'unreachable'],
    ['ENETUNREACH', 'unreachable'],
    ['EADDRNOTAVAIL', 'unreachable'],
    ['ENETDOWN', 'unreachable'],
    ['EHOSTDOWN', 'unreachable'],
    ['EACCES', 'unreachable'],
    ['EPERM', 'unreachable'],
    ['ETIMEDOUT', 'timeout'],
    ['ENOTFOUND', 'dns'],
    ['EAI_AGAIN', 'dns'],
    ['ECONNRESET', 'reset'],
    ['EPIPE', 'reset'],
    ['ERR_SSL_WRONG_VERSION_NUMBER', 'garbage'],
    ['EPROTO', 'garbage'],
    ['SOMETHING_NEW', 'reset'],
  ])('maps %s to %s', (code, kind) => {
    expect(toFailure(withCode(code)).kind).toBe(kind);
  });

  it('uses the error message, or the code if there is none', () => {
    expect(toFailure(withCode('ECONNREFUSED')).message).toBe('it went wrong');
    // node:net produces this error when all addresses of a host refuse the connection.
    expect(toFailure(Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' }))).toEqual({
      kind: 'refused',
      message: 'ECONNREFUSED',
    });
  });

  it('keeps the kind of a ConnectionError', () => {
    expect(toFailure(new ConnectionError('pin-mismatch', 'another one'))).toEqual({
      kind: 'pin-mismatch',
      message: 'another one',
    });
  });

  it.each([undefined, null, 'a string', { code: 'ECONNREFUSED' }])(
    'handles the non-Error value %j',
    (thrown) => {
      expect(toFailure(thrown)).toEqual({ kind: 'reset', message: '' });
    },
  );
});

describe('mostRelevantFailure', () => {
  it.each([
    ['a pin mismatch over any other failure', 'pin-mismatch', kinds],
    ['a database error over a timeout or a blocked member', 'lxd-error', ['timeout', 'blocked', 'lxd-error']],
    ['a blocked member over a connection failure', 'blocked', ['refused', 'tls-timeout', 'blocked']],
    ['a stale view over a connection failure', 'stale-view', ['refused', 'stale-view', 'timeout']],
    ['a refused connection over a response from a removed member', 'refused', ['not-clustered', 'refused']],
    ['a response from a removed member if it is the only failure', 'not-clustered', ['not-clustered']],
  ] satisfies [string, FailureKind, readonly FailureKind[]][])('reports %s', (_what, expected, of) => {
    expect(mostRelevantFailure(of.map(failure)).kind).toBe(expected);
  });

  it('picks the same failure in any order, without mutating the input', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray([...kinds], { minLength: 1 }), (subset) => {
        const failures = subset.map(failure);
        const told = mostRelevantFailure(Object.freeze(failures));
        expect(failures).toContain(told);
        expect(mostRelevantFailure(failures.toReversed())).toBe(told);
      }),
    );
  });

  it('returns unreachable for an empty list', () => {
    expect(mostRelevantFailure([])).toEqual({ kind: 'unreachable', message: 'no server is available' });
  });
});
