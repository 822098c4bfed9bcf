/** Maximum length of user and group names, both in the configuration and at login. */
export const MAX_USER_NAME_LENGTH = 64;

/**
 * Normalizes a name to NFC. Returns null if it is empty, too long, has surrounding whitespace or contains
 * invisible characters.
 */
export function readName(text: string): string | null {
  const name = text.normalize('NFC');
  const isValid =
    name !== '' && name.trim() === name && name.length <= MAX_USER_NAME_LENGTH && name.isWellFormed();
  return isValid && !/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u.test(name) ? name : null;
}
