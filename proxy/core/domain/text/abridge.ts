/** Cuts words out of the middle of a long error, because a Go error ends with its cause. The default fits a phone. */
export function abridge(error: string, maxChars = 120): string {
  if (error.length <= maxChars) return error;
  const head = error.slice(0, Math.floor(maxChars / 4)).replace(/ \S*$/, '');
  const tail = error.slice(-Math.floor((3 * maxChars) / 4) + 3).replace(/^\S* /, '');
  return `${head} … ${tail}`.toWellFormed();
}
