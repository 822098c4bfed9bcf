/** Validates names that are used in LXD API paths. */

const MAX_NAME = 255;

/** Returns true if the decoded name is safe to use as one path segment. */
export const isName = (name: string): boolean =>
  name !== '' &&
  name !== '.' &&
  name !== '..' &&
  name.length <= MAX_NAME &&
  name.isWellFormed() &&
  // oxlint-disable-next-line no-control-regex -- the pattern must match control characters
  !/[/\\%\u0000-\u001f\u007f]/.test(name);
