/** `rollcall doctor` on a machine that may be busy. */
import { pollFor } from '../clusters/poll-for.ts';

const CUT_SHORT = 'the rest was not finished in time';

/** What it says when it gets through all its checks: it stops after nine seconds, whatever else takes the processor. */
export const wholeExamination = <Told>(examine: () => Promise<Told>): Promise<Told> =>
  pollFor(async () => {
    const told = await examine();
    return JSON.stringify(told).includes(CUT_SHORT) ? undefined : told;
  }, 'is never examined in time');
