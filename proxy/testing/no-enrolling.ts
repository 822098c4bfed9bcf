import type { Enrolling } from '../http/enroller.ts';

/** A stub for tests that do not enroll clusters. */
export const NO_ENROLLING: Enrolling = {
  configFile: '/nowhere/rollcall.yaml',
  endsDemo: true,
  enrol: () => Promise.reject(new Error('unexpected enrollment')),
  takeUp() {},
};
