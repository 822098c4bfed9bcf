/**
 * Removes words that contain digits, so that `No heartbeat for 20.3s` and `No heartbeat for 21s` compare as
 * equal.
 */
export const stripNumbers = (text: string): string =>
  text
    .split(/\s+/)
    .filter((word) => word !== '' && !/\d/.test(word))
    .join(' ');
