/** The `user.KEY=VALUE` terms of an instance filter. */

export const MAX_USER_TERMS = 8;

export const isUserKey = (key: string): boolean => /^user\.[^\s=]+$/.test(key);

/** A value in double quotes can contain spaces. The closing quote is optional, because it is typed last. */
const USER_TERM = /(?<=^|\s)(user\.[^\s=]+)=(?:"([^"]*)"?|(\S*))/g;

/** Returns the terms as `KEY=VALUE` without quotes, and the rest of the text. */
export const splitUserTerms = (text: string): { terms: string[]; rest: string } => ({
  terms: Array.from(text.matchAll(USER_TERM), ([, key, quoted, plain]) => `${key}=${quoted ?? plain}`),
  rest: text.replaceAll(USER_TERM, ''),
});
