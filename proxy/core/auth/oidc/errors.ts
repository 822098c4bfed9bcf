import { AuthorizationResponseError, ResponseBodyError, WWWAuthenticateChallengeError } from 'openid-client';
import type { LoginProblem } from '#core/wire/login.ts';

/**
 * `reason` is logged, so it contains only fixed text and error codes. Provider responses may contain secrets.
 */
export type OidcFailure = { problem: LoginProblem; reason: string };

/** The request to the provider failed or its response was unreadable. `reason` is an error code. */
export class Unreachable extends Error {
  readonly reason: string;

  constructor(reason: string) {
    super(reason);
    this.name = 'Unreachable';
    this.reason = reason;
  }
}

export class IssuerMismatchError extends Error {}

/** Error codes from RFC 6749 and OpenID Connect that mean the user did not complete the login. */
const CANCELLED = ['access_denied', 'login_required', 'interaction_required', 'consent_required'];
const UNAVAILABLE = ['server_error', 'temporarily_unavailable'];

/** Keyed by the error codes of openid-client and the underlying oauth4webapi. */
const FAILURES_BY_CODE: Readonly<Record<string, OidcFailure>> = {
  OAUTH_RESPONSE_IS_NOT_CONFORM: { problem: 'provider-away', reason: 'an unexpected HTTP status' },
  OAUTH_RESPONSE_IS_NOT_JSON: { problem: 'provider-away', reason: 'the response is not JSON' },
  OAUTH_PARSE_ERROR: { problem: 'provider-away', reason: 'the response is not JSON' },
  OAUTH_JWT_TIMESTAMP_CHECK_FAILED: { problem: 'clock', reason: 'the ID token is expired or not yet valid' },
  OAUTH_INVALID_RESPONSE: { problem: 'wrong-answer', reason: 'the response is invalid' },
  OAUTH_JWT_CLAIM_COMPARISON_FAILED: { problem: 'wrong-answer', reason: 'a claim does not match this login' },
  OAUTH_KEY_SELECTION_FAILED: { problem: 'wrong-answer', reason: 'no provider key matches the signature' },
  OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED: {
    problem: 'wrong-answer',
    reason: 'the response is for a different user',
  },
  OAUTH_MISSING_SERVER_METADATA: { problem: 'not-set-up', reason: 'a required endpoint is missing' },
  OAUTH_INVALID_SERVER_METADATA: { problem: 'not-set-up', reason: 'an endpoint URL is invalid' },
  OAUTH_HTTP_REQUEST_FORBIDDEN: { problem: 'not-set-up', reason: 'an endpoint does not use HTTPS' },
  OAUTH_REQUEST_PROTOCOL_FORBIDDEN: { problem: 'not-set-up', reason: 'an endpoint does not use HTTPS' },
  OAUTH_UNSUPPORTED_OPERATION: { problem: 'not-set-up', reason: 'the signing algorithm is not supported' },
};

/** Classifies an error thrown by openid-client. */
export function toOidcFailure(error: unknown): OidcFailure {
  const unreachable = [error, causeOf(error)].find((each) => each instanceof Unreachable);
  if (unreachable instanceof Unreachable) return { problem: 'provider-away', reason: unreachable.reason };
  if (error instanceof AuthorizationResponseError) {
    const problem = CANCELLED.includes(error.error)
      ? 'cancelled'
      : UNAVAILABLE.includes(error.error)
        ? 'provider-away'
        : 'not-set-up';
    return { problem, reason: sanitizeErrorCode(error.error) };
  }
  if (error instanceof ResponseBodyError && error.error === 'invalid_client')
    return { problem: 'not-set-up', reason: 'the client ID or secret was rejected (invalid_client)' };
  if (error instanceof ResponseBodyError) {
    const problem =
      error.status >= 500 || UNAVAILABLE.includes(error.error)
        ? 'provider-away'
        : error.error === 'invalid_grant'
          ? 'wrong-answer'
          : 'not-set-up';
    return { problem, reason: sanitizeErrorCode(error.error) };
  }
  if (error instanceof WWWAuthenticateChallengeError)
    return { problem: 'not-set-up', reason: 'the client ID or secret was rejected' };
  if (error instanceof IssuerMismatchError)
    return { problem: 'not-set-up', reason: 'the reported issuer differs from the configured issuer' };
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  return FAILURES_BY_CODE[code] ?? { problem: 'wrong-answer', reason: code === '' ? 'unknown' : code };
}

const causeOf = (error: unknown): unknown => (error instanceof Error ? error.cause : undefined);

/** The provider controls this text, so accept it only if it looks like an OAuth error code. */
const sanitizeErrorCode = (text: string): string => (/^[a-z_]{1,40}$/.test(text) ? text : 'an unknown error');
