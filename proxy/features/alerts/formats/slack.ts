import type { Format } from './format.ts';
import { plainText } from './text.ts';

/** Slack recommends this limit, and truncates at 40,000 characters. */
const MAX_LENGTH = 4000;

const escape = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

export const slack: Format = ({ url }, message, http) =>
  http({
    url,
    body: JSON.stringify({
      text: escape(plainText(message, MAX_LENGTH)),
      mrkdwn: false,
      unfurl_links: false,
      unfurl_media: false,
    }),
  });
