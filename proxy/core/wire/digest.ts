/** Schemas for `/api/digest`. Texts can contain untrusted names from the cluster. */

import * as z from 'zod/mini';

/** A piece of a sentence. `path` is the page with its evidence, relative to the root of the dashboard. */
export const DigestPart = z.object({
  text: z.string(),
  path: z.exactOptional(z.string()),
  isStrong: z.exactOptional(z.literal(true)),
});
export type DigestPart = z.infer<typeof DigestPart>;

/** The texts of `parts` make up whole sentences without the cluster's name. */
const DigestLine = z.object({ cluster: z.string(), parts: z.array(DigestPart) });

/** `topic` is a short label, such as `Space` or `CPU`. New values can appear. */
export const DigestFinding = z.extend(DigestLine, {
  topic: z.string(),
  /** Set if the line is an open notice. It is the key of its first problem. */
  problem: z.exactOptional(z.string()),
});
export type DigestFinding = z.infer<typeof DigestFinding>;

export const DigestEvent = z.extend(DigestLine, {
  /** The most specific value applies: a deleted instance is `deleted`, and a rebuilt one `data-removed`. */
  kind: z.enum([
    'incident',
    'failed',
    'deleted',
    'data-removed',
    'less-protection',
    'access',
    'gap',
    'stopped',
    'membership',
    'edit',
    'reboot',
    'upgrade',
  ]),
  atMs: z.number(),
});
export type DigestEvent = z.infer<typeof DigestEvent>;

/** Sentences below a section: the number of omitted lines, missing data, or the text of an empty section. */
const Notes = z.array(z.array(DigestPart));

/** Response to `GET /api/digest`. A section without lines has at least one note. */
export const Digest = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  /** Describes `toMs` and the day before it, whatever the range. The most important line comes first. */
  worthALook: z.object({
    lines: z.array(DigestFinding),
    /** The next most important lines. The notes count the rest. */
    more: z.array(DigestFinding),
    /** The number of all lines. */
    count: z.number(),
    notes: Notes,
  }),
  /** The most important rows of the range's activity, newest first. An open incident is only counted. */
  happened: z.object({ lines: z.array(DigestEvent), notes: Notes }),
});
export type Digest = z.infer<typeof Digest>;
