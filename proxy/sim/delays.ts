import { hashOf, seededRandom } from './random.ts';
import type { Random } from './random.ts';

/** The irregular timing of real servers. Everything is prompt and in order until a control sets these fields. */
export class Delays {
  readonly #random: Random;
  /** The longest random delay of an event or an instance list. */
  maxMs = 0;
  instanceLists: 'normal' | 'slow' | 'failing' = 'normal';
  /** The share of the objects that an identity's lists omit. */
  omittedShare = 0;

  constructor(seed: number) {
    this.#random = seededRandom(hashOf(`${seed}/delays`));
  }

  /** Returns a delay of up to `maxMs`. Half are 0, so that a prompt message can overtake a delayed one. */
  next(maxMs = this.maxMs): number {
    return this.maxMs === 0 ? 0 : Math.max(0, Math.round((2 * this.#random() - 1) * maxMs));
  }
}
