/** Finds out who asks: what the HTTP side knows of it. How somebody proves who they are is the business of features. */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { LogInWay, VouchingRefusal } from '../wire/log-in.ts';
import { type ClientOf, createClientOf } from './client-address.ts';
import { clearCookie } from './cookie.ts';
import type { Identity } from './session.ts';
import { OPEN_VIEWER, type Viewer } from './viewer.ts';

export type Access = {
  /** How somebody can log in; none: nobody has to. */
  ways: readonly LogInWay[];
  clientOf: ClientOf;
  /** The path of their host below which browsers find us; mostly nothing. */
  root: string;
  /** Null: nobody who is known. Costs no waiting: it is asked at every request, and before each websocket. */
  viewerOf(request: IncomingMessage): Viewer | null;
  /** Why somebody whom a reverse proxy named is nobody who is known; null: nobody was named, or they are. */
  refusalOf(request: IncomingMessage): VouchingRefusal | null;
  /** A header `Set-Cookie` that has the viewer stay known for longer; null: there is no need yet. */
  renewal(request: IncomingMessage, viewer: Viewer): string | null;
  /** Tells once when what made the viewer known holds no longer. Returns the way to stop listening. */
  whenEnded(viewer: Viewer, listener: () => void): () => void;
  /** Of a request by nobody who is known: whether it is that of a wall, and why it is no longer. */
  lapsedDisplay(request: IncomingMessage): 'revoked' | 'unreadable' | null;
  /** What the provider is called by which somebody can log in; null: there is none. */
  provider: string | null;
  /** Begins a session; gives the header `Set-Cookie` for it. */
  begin(request: IncomingMessage, identity: Identity): { viewer: Viewer; cookie: string };
  /** Ends the viewer's session, or all of the same person; gives the header `Set-Cookie` that forgets it. */
  end(request: IncomingMessage, viewer: Viewer | null, which: 'this' | 'all'): string;
  /** Looks at once whether anything has ended that goes on; otherwise that is done from time to time. */
  look(): void;
  close(): void;
};

/** By which a program's token is told from other Bearer tokens, such as those that a reverse proxy passes on. */
export const PROGRAM_PREFIX = 'rollcall_';

/** What a program sends to be known by; null: none of our tokens. */
export const programTokenIn = ({ authorization = '' }: IncomingHttpHeaders): string | null =>
  new RegExp(`^Bearer +(${PROGRAM_PREFIX}.*)$`, 'i').exec(authorization)?.[1] ?? null;

/** Where nobody has to log in. `trustedProxies`: whose word is taken for where a request comes from. */
export const openAccess = (trustedProxies: readonly string[] = [], root = ''): Access => {
  const clientOf = createClientOf(trustedProxies, null);
  return {
    ways: [],
    clientOf,
    root,
    viewerOf: () => OPEN_VIEWER,
    refusalOf: () => null,
    renewal: () => null,
    whenEnded: () => () => {},
    lapsedDisplay: () => null,
    provider: null,
    begin() {
      throw new Error('nobody has to log in');
    },
    end: (request) => clearCookie({ secure: clientOf(request).secure, root }),
    look: () => {},
    close: () => {},
  };
};
