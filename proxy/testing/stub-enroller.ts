import type { Enroller } from '../core/http/enroller.ts';

/** A stub for tests that do not enroll clusters. */
export const STUB_ENROLLER: Enroller = {
  configFile: '/nowhere/rollcall.yaml',
  endsDemo: true,
  enroll: () => Promise.reject(new Error('unexpected enrollment')),
  apply() {},
};
