import { expect, test } from 'vitest';
import { shrink } from './shrink.ts';

test.each([[[]], [[4]], [[1, 7]], [[2, 3, 6]]])(
  'keeps only the steps %j that cause the failure',
  async (causes: number[]) => {
    const fails = async (steps: number[]): Promise<boolean> => causes.every((step) => steps.includes(step));
    expect(await shrink([1, 2, 3, 4, 5, 6, 7], fails)).toEqual(causes);
  },
);
