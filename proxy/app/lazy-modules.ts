/** Large modules that only the demo, PostgreSQL and OIDC need. They are imported on demand to save memory. */
export { startDemo } from '../features/demo/demo.ts';
export { createOidc } from '../core/auth/oidc/login.ts';
export { resolveLocationAtStartup } from '../core/history/location/active-location.ts';
export { openPeers } from '../core/peers/peers.ts';
