/** Takes two formatted times, which are equal if they fall into the same minute or second. */
export const timeRange = (from: string, to: string): string =>
  from === to ? `at ${from}` : `between ${from} and ${to}`;
