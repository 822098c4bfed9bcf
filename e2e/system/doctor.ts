import type { Finding } from '../../proxy/features/doctor/finding.ts';
import { installationIn } from '../../proxy/features/doctor/testing/installation.ts';
import { pollFor } from '../clusters/poll-for.ts';

const CUT_SHORT = 'the remaining checks timed out';

/** Runs the doctor until it finishes all its checks. It stops after nine seconds, and a busy machine may need longer. */
export const runDoctorToCompletion = <Output>(runDoctor: () => Promise<Output>): Promise<Output> =>
  pollFor(async () => {
    const output = await runDoctor();
    return JSON.stringify(output).includes(CUT_SHORT) ? undefined : output;
  }, 'never completed a doctor run in time');

/** Runs the doctor's checks on `rollcall.yaml` in `dir`, without the time limits that a busy machine exceeds. */
export const examine = (dir: string): Promise<Finding[]> => installationIn(dir).examine();

/** The warnings and problems, except for a slow response, which is a true finding on a busy machine. */
export const faultsOf = (findings: readonly Finding[]): Finding[] =>
  findings.filter(
    ({ finding, figures }) =>
      finding === 'problem' || (finding === 'warning' && figures['roundTripMs'] === undefined),
  );
