/** Schemas for enrolling a cluster from the web UI. */

import * as z from 'zod/mini';
import { Grant } from './grant.ts';

/** A token is typically a few hundred characters long. */
const MAX_TOKEN_CHARS = 10_000;
const MAX_NAME_CHARS = 63;

/**
 * A request to enroll a cluster. `token` is the secret trust token. If `name` is null, the product name (LXD
 * or Incus) is used.
 */
export const EnrollmentDraft = z.object({
  token: z.string().check(z.minLength(1), z.maxLength(MAX_TOKEN_CHARS)),
  name: z.nullable(z.string().check(z.minLength(1), z.maxLength(MAX_NAME_CHARS))),
});
export type EnrollmentDraft = z.infer<typeof EnrollmentDraft>;

/**
 * Returned if enrollment is available. The cluster will be added to `configFile`. `endsDemo` is true if it
 * will replace the demo cluster.
 */
export const EnrollmentOffer = z.object({ configFile: z.string(), endsDemo: z.boolean() });
export type EnrollmentOffer = z.infer<typeof EnrollmentOffer>;

/** The result of enrolling a cluster. Permissions are listed as human-readable text. */
export const Enrollment = z.object({
  name: z.string(),
  /** The cluster's ID in URLs. */
  key: z.string(),
  product: z.enum(['lxd', 'incus']),
  version: z.string(),
  members: z.number(),
  grant: z.nullable(Grant),
  mayRead: z.array(z.string()),
  mayNotRead: z.array(z.string()),
  mayChange: z.array(z.string()),
  /**
   * `warning` is set if the certificate has write access. `better` recommends a safer setup, if there is one.
   */
  warning: z.nullable(z.string()),
  better: z.nullable(z.string()),
  /** The files that were written. */
  files: z.array(z.string()),
  /** Why Rollcall must be restarted. Null if the cluster is loaded automatically within seconds. */
  restart: z.nullable(z.string()),
});
export type Enrollment = z.infer<typeof Enrollment>;
