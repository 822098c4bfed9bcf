import type { Prediction, ResilienceInput } from './types.ts';

export declare function predictFailure(input: ResilienceInput, members: readonly string[]): Prediction;
