/** Schemas for `/api/session`. They are separate from `session.ts` because most pages do not need them. */

import * as z from 'zod/mini';
import { SessionViewer } from './session.ts';

export const LoginMethod = z.enum(['password', 'oidc']);
export type LoginMethod = z.infer<typeof LoginMethod>;

/** Why a user was rejected by trusted header authentication. */
export const HeaderAuthRejection = z.enum(['no-role', 'doubled-header', 'garbled-header']);
export type HeaderAuthRejection = z.infer<typeof HeaderAuthRejection>;

/** Why an OIDC login failed. Passed to the login page in the `problem` query parameter. */
export const LoginProblem = z.enum([
  /** The user canceled the login, or the provider denied it. */
  'cancelled',
  /** The login timed out, was started in another browser, or was already used. */
  'expired',
  /** The provider's response belongs to another login attempt or failed verification. */
  'wrong-answer',
  'provider-away',
  /** Rollcall's configuration does not match the provider's. */
  'not-set-up',
  /** The provider's clock differs from the proxy's. */
  'clock',
  'no-role',
  'no-name',
  'busy',
]);
export type LoginProblem = z.infer<typeof LoginProblem>;

/**
 * Response to `GET /api/session`.
 * - `viewer` is null for an unauthenticated client.
 * - `ways` lists the available login methods.
 * - `provider` is the display name of the OIDC provider.
 * - `refused` is set if trusted header authentication rejected the user.
 */
export const SessionResponse = z.object({
  viewer: z.nullable(SessionViewer),
  ways: z.array(LoginMethod),
  canLogOut: z.boolean(),
  provider: z.nullable(z.string()),
  refused: z.nullable(HeaderAuthRejection),
});
export type SessionResponse = z.infer<typeof SessionResponse>;

/** Body of `POST /api/session`. */
export const LoginRequest = z.object({
  name: z.string().check(z.maxLength(64)),
  password: z.string().check(z.maxLength(512)),
});
export type LoginRequest = z.infer<typeof LoginRequest>;
