/** A test authenticator that selects the viewer by a request header and can end any viewer's session. */

import { type Authenticator, createOpenAuthenticator } from '../authenticator.ts';
import type { Viewer } from '../viewer.ts';

export const VIEWER_HEADER = 'x-test-viewer';

export function namedAccess(viewers: Readonly<Record<string, Viewer>>) {
  const watched: { viewer: Viewer; listener: () => void }[] = [];
  const access: Authenticator = {
    ...createOpenAuthenticator(),
    viewerOf({ headers }) {
      const name = headers[VIEWER_HEADER];
      return typeof name === 'string' ? (viewers[name] ?? null) : null;
    },
    onSessionEnd(viewer, listener) {
      const entry = { viewer, listener };
      watched.push(entry);
      return () => {
        if (watched.includes(entry)) watched.splice(watched.indexOf(entry), 1);
      };
    },
  };
  return {
    access,
    /** Notifies the session-end listeners of one viewer. */
    end(name: string): void {
      for (const { viewer, listener } of [...watched]) if (viewer === viewers[name]) listener();
    },
    /** The number of registered session-end listeners. */
    watching: () => watched.length,
  };
}

const person = { by: 'account', clusters: 'all', session: null } as const;

export const VIEWERS = {
  ana: { ...person, name: 'ana', role: 'operator' },
  ben: { ...person, name: 'ben', role: 'viewer' },
  wall: { name: 'hall', role: 'viewer', by: 'display', clusters: ['lab'], session: null },
  lea: { ...person, name: 'lea', role: 'operator', clusters: ['lab'] },
} as const satisfies Record<string, Viewer>;
