/** Interleaves measurements (A B C A B C), so that changes in machine speed affect all contenders equally. */

export type Contender<Name extends string, Sample> = { name: Name; measure(): Promise<Sample> };

/** Returns each contender's samples in round order. */
export async function interleave<Name extends string, Sample>(
  contenders: readonly Contender<Name, Sample>[],
  rounds: number,
  progress: (text: string) => void,
): Promise<Map<Name, Sample[]>> {
  const samples = new Map<Name, Sample[]>(contenders.map(({ name }) => [name, []]));
  for (let round = 1; round <= rounds; round += 1) {
    for (const { name, measure } of contenders) {
      progress(`round ${round} of ${rounds}: ${name}`);
      samples.get(name)?.push(await measure());
    }
  }
  return samples;
}

/** Runs one discarded warm-up round first, to exclude JIT compilation. */
export async function interleaveAfterWarmUp<Name extends string, Sample>(
  contenders: readonly Contender<Name, Sample>[],
  rounds: number,
  progress: (text: string) => void,
): Promise<Map<Name, Sample[]>> {
  await interleave(contenders, 1, (text) => progress(`warming up: ${text}`));
  return interleave(contenders, rounds, progress);
}
