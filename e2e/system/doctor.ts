import type { Finding } from '#features/doctor/finding.ts';
import { installationIn } from '#features/doctor/testing/installation.ts';

/** Runs the doctor's checks on `rollcall.yaml` in `dir`, without the time limits that a busy machine exceeds. */
export const examine = (dir: string): Promise<Finding[]> => installationIn(dir).examine();

/** The warnings and problems, except for a slow response, which is a true finding on a busy machine. */
export const faultsOf = (findings: readonly Finding[]): Finding[] =>
  findings.filter(
    ({ finding, figures }) =>
      finding === 'problem' || (finding === 'warning' && figures['roundTripMs'] === undefined),
  );
