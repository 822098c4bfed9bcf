import type { SessionViewer } from '~wire/session.ts';

/** Trusted header authentication and display links have no session that the user can end. */
export const canLogOut = ({ by }: SessionViewer): boolean => by === 'account' || by === 'oidc';
