/** Lets tests prove that nobody modifies a value. Production skips the cost. */
let isEnabled = false;

export function enableFreezing(): void {
  isEnabled = true;
}

export function frozenInTests<T>(value: T): T {
  if (!isEnabled || typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  for (const each of Object.values(value)) frozenInTests(each);
  return Object.freeze(value);
}
