/** Builds the sentences of activity and digests, and the paths of the pages with their evidence. */

import type { DigestPart } from '#core/wire/digest.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { formatRfc3339 } from './rfc3339.ts';

type Query = Record<string, string | number | null>;

export const strong = (text: string): DigestPart => ({ text, isStrong: true });

/** A template in which each value is a text, a part or a list of parts. */
export const sentence = (
  texts: TemplateStringsArray,
  ...values: (string | DigestPart | DigestPart[])[]
): DigestPart[] =>
  texts
    .flatMap((text, index) => [text, values[index] ?? []].flat())
    .map((each) => (typeof each === 'string' ? { text: each } : each))
    .filter(({ text }) => text !== '');

/** Joins the parts as in `a, b and c`. */
export const listOf = (items: readonly DigestPart[]): DigestPart[] =>
  items.flatMap((item, index) =>
    index === 0 ? item : [{ text: index === items.length - 1 ? ' and ' : ', ' }, item],
  );

/** A number in the query is a time. A null value is omitted. */
export function pathOf(segments: readonly string[], query: Query = {}): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== null) params.set(name, typeof value === 'number' ? formatRfc3339(value) : value);
  const path = `/${segments.map((each) => encodeURIComponent(each.toWellFormed())).join('/')}`;
  return [path, params.toString()].filter(Boolean).join('?');
}

export const instanceLink = (cluster: string, ref: InstanceRef, query: Query): DigestPart => ({
  text: qualifiedName(ref),
  path: pathOf(['clusters', cluster, 'instances', ref.project, ref.name], query),
});
