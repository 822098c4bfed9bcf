/** Maximum length of user and group names, both in the configuration and at login. */
export const MAX_NAME = 64;

/**
 * Normalizes a name to NFC. Returns null if it is empty, too long, has surrounding whitespace or contains
 * invisible characters.
 */
export function readName(text: string): string | null {
  const name = text.normalize('NFC');
  const isFit = name !== '' && name.trim() === name && name.length <= MAX_NAME && name.isWellFormed();
  return isFit && !/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u.test(name) ? name : null;
}
