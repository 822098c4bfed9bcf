/**
 * V8 flags for the proxy. Polling creates many short-lived objects, which fill any young generation that V8
 * provides, so limiting it reduces peak memory. See docs/performance.md for the measurement.
 */
export const FLAGS = ['--max-semi-space-size=2'];
