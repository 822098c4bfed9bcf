/** The kinds of activity. This file has no schemas, so that pages can import it without Zod. */

/** The most important kind comes first. */
export const ACTIVITY_KINDS = [
  'failed',
  'data-removed',
  'less-protection',
  'access',
  'edit',
  'start-stop',
  'host',
  'other',
  'routine',
] as const;
