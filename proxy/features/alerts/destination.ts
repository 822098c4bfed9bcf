import type { AlertChannel } from '../../config/config.ts';

/** Describes where a channel's messages go. Paths and queries are omitted, because they can be secrets. */
export function destinationOf({ type, url, to }: AlertChannel): string {
  const { host } = new URL(url);
  if (to.length === 0) return host;
  return `${type === 'telegram' ? 'chat ' : ''}${to.join(', ')} via ${host}`;
}
