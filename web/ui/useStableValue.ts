import { useState } from 'react';

/**
 * Returns the previous reference while the value is equal as JSON. Use it for plain data that is rebuilt on
 * every update.
 */
export function useStableValue<T>(value: T): T {
  const [stable, setStable] = useState(value);
  if (stable === value || JSON.stringify(stable) === JSON.stringify(value)) return stable;
  setStable(value);
  return value;
}
