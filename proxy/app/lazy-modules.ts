/** Large modules that only the demo, PostgreSQL and OIDC need. They are imported on demand to save memory. */
export { startDemo } from '../demo/demo.ts';
export { createOidc } from '../auth/oidc/login.ts';
export { resolveLocationAtStartup } from '../history/location/active-location.ts';
export { openPeers } from '../peers/peers.ts';
