import type { AlertChannel } from '../config/config.ts';

/** Describes where a channel's messages go. Paths and queries are omitted, because they can be secrets. */
export function destinationOf({ type, url, to, topic }: AlertChannel): string {
  const { host } = new URL(url);
  if (to.length === 0) return host;
  if (type !== 'telegram') return `${to.join(', ')} via ${host}`;
  return `${topic === null ? '' : `topic ${topic} of `}chat ${to[0]} via ${host}`;
}
