/**
 * V8 flags for the proxy. Polling creates many short-lived objects, which fill any young generation that V8
 * provides, so limiting it reduces peak memory. Limiting the growth of the old generation does the same for
 * large instance lists. See docs/performance.md for the measurements.
 */
export const FLAGS = ['--max-semi-space-size=2', '--heap-growing-percent=50'];
