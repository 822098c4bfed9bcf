/** Shortens text until `sizeOf` returns at most `limit`, which lets a caller count bytes or escapes. */
export function truncate(
  text: string,
  limit: number,
  sizeOf: (text: string) => number = ({ length }) => length,
): string {
  const whole = text.toWellFormed();
  if (sizeOf(whole) <= limit) return whole;
  const cut = (length: number): string => `${whole.slice(0, length).replace(/\p{Surrogate}$/u, '')}…`;
  let [fits, tooLong] = [0, Math.min(whole.length, limit)];
  while (tooLong - fits > 1) {
    const middle = Math.floor((fits + tooLong) / 2);
    if (sizeOf(cut(middle)) <= limit) fits = middle;
    else tooLong = middle;
  }
  return cut(fits);
}
