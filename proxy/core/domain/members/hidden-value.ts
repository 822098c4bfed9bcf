/**
 * A member's `user.*` value can be a secret, so `[hidden:SOURCE.DIGEST]` takes its place. The keyed digest shows when
 * the value changes, and the source identifies its key. Forms and requests use a plain `[hidden]`.
 */

const HIDDEN_VALUE = /^\[hidden(?::([\w-]+)\.[\w-]+)?\]$/;

export const hiddenValue = (source: string, digest: string): string => `[hidden:${source}.${digest}]`;

export const isHiddenValue = (value: string | null): boolean => value !== null && HIDDEN_VALUE.test(value);

export const displayValue = (value: string): string => (isHiddenValue(value) ? '[hidden]' : value);

/** False if the values cannot be compared, as after a change of `visibleUserKeys` or of the client certificate. */
export const isChangedValue = (a: string, b: string): boolean =>
  a !== b && HIDDEN_VALUE.exec(a)?.[1] === HIDDEN_VALUE.exec(b)?.[1];
