import type { Assessment, ResilienceInput } from './types.ts';

export declare function assessResilience(input: ResilienceInput): Assessment;
