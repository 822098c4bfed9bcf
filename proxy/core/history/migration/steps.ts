import type { ConversionStep } from './step.ts';

/** In the order in which they run. */
export const STEPS: readonly ConversionStep[] = [];
