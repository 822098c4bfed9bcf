import type { ClockReading } from './clock.ts';

/** The only function in the app that reads the browser's clocks. */
export const readBrowserClocks = (): ClockReading => ({ monotonicMs: performance.now(), wallMs: Date.now() });
