import type { Enrolling } from '../http/enroller.ts';

/** For services that are not asked to enrol anything. */
export const NO_ENROLLING: Enrolling = {
  configFile: '/nowhere/rollcall.yaml',
  endsDemo: true,
  enrol: () => Promise.reject(new Error('nobody asked for that')),
  takeUp() {},
};
