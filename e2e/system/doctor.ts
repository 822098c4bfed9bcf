import { pollFor } from '../clusters/poll-for.ts';

const CUT_SHORT = 'the remaining checks timed out';

/** Runs the doctor until it finishes all its checks. It stops after nine seconds, and a busy machine may need longer. */
export const runDoctorToCompletion = <Output>(runDoctor: () => Promise<Output>): Promise<Output> =>
  pollFor(async () => {
    const output = await runDoctor();
    return JSON.stringify(output).includes(CUT_SHORT) ? undefined : output;
  }, 'never completed a doctor run in time');
