import { pollFor } from '../clusters/poll-for.ts';

const CUT_SHORT = 'the remaining checks timed out';

/** Runs the doctor until it finishes all its checks. It stops after nine seconds, and a busy machine may need longer. */
export const wholeExamination = <Told>(examine: () => Promise<Told>): Promise<Told> =>
  pollFor(async () => {
    const told = await examine();
    return JSON.stringify(told).includes(CUT_SHORT) ? undefined : told;
  }, 'never completed a doctor run in time');
