import type { Format } from './format.ts';
import { markdown } from './text.ts';

const MAX_LENGTH = 2000;
const SUPPRESS_EMBEDS = 4;

export const discord: Format = (channel, message, http) => {
  const url = new URL(channel.url);
  // Without `wait`, Discord reports success even if it does not save the message.
  url.searchParams.set('wait', 'true');
  const content = markdown(message, MAX_LENGTH);
  return http({
    url: url.href,
    body: JSON.stringify({ content, allowed_mentions: { parse: [] }, flags: SUPPRESS_EMBEDS }),
  });
};
