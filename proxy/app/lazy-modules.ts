/** What is large, and few who serve need: loaded by whoever has no cluster yet, a database, or a provider to log in by. */
export { startDemo } from '../demo/demo.ts';
export { createOidc } from '../auth/oidc/login.ts';
export { placeInUse } from '../history/place-in-use.ts';
export { openPeers } from '../peers/peers.ts';
