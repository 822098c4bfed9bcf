import type { Comparison } from './budget.ts';

/** Four times the rounds halve the noise. */
const MAX_ROUNDS_FACTOR = 4;

/**
 * Runs at least `rounds` rounds, and more while noise could decide a result. `measureRound` measures every version
 * once, so that changes in machine speed affect them equally, and compares all samples so far.
 */
export async function runRounds(
  rounds: number,
  progress: (text: string) => void,
  measureRound: () => Promise<Comparison[]>,
): Promise<Comparison[]> {
  const maxRounds = rounds * MAX_ROUNDS_FACTOR;
  for (let round = 1; ; round += 1) {
    progress(`round ${round} of ${rounds} to ${maxRounds}`);
    const comparisons = await measureRound();
    if (round >= (comparisons.every(({ isClear }) => isClear) ? rounds : maxRounds)) return comparisons;
  }
}
