import { useState } from 'react';

/**
 * Returns the previous reference while the value is equal as JSON. Use it for plain data that is rebuilt on
 * every update.
 */
export function useUnchanged<T>(value: T): T {
  const [kept, keep] = useState(value);
  if (kept === value || JSON.stringify(kept) === JSON.stringify(value)) return kept;
  keep(value);
  return value;
}
