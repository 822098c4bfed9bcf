/** Nothing listens on this privileged port (tcpmux), so a connection is refused at once. */
const CLOSED_PROXY = 'http://127.0.0.1:1';
/** Members and the tests' image servers listen on loopback. */
const LOOPBACK = 'localhost,127.0.0.0/8,::1';

/**
 * Environment variables that keep a daemon off the internet. LXD and Incus download the list of instance types at
 * startup. Both spellings are set, so that neither is inherited from the user's environment.
 */
export const OFFLINE_ENVIRONMENT = {
  HTTP_PROXY: CLOSED_PROXY,
  http_proxy: CLOSED_PROXY,
  HTTPS_PROXY: CLOSED_PROXY,
  https_proxy: CLOSED_PROXY,
  NO_PROXY: LOOPBACK,
  no_proxy: LOOPBACK,
} as const;
