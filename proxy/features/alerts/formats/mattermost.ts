import type { Format } from './format.ts';
import { markdown } from './text.ts';

/** Mattermost splits a longer text into several posts. */
const MAX_LENGTH = 16_383;

export const mattermost: Format = ({ url }, message, http) =>
  http({ url, body: JSON.stringify({ text: markdown(message, MAX_LENGTH) }) });
