/**
 * Finds and names the session cookie. Browsers share cookies between ports (RFC 6265, 8.5), so a request also
 * carries those of other installations on the host. A cookie is ours if our keys decrypt it. Its name only has
 * to differ from theirs: a new cookie is named after its key, and keeps that name from then on.
 */

import type { IncomingMessage } from 'node:http';
import type { ClientOf } from './client-address.ts';
import { type Cookie, type CookieScope, clearCookie, listCookies, prefixOf, writeCookie } from './cookie.ts';
import type { Identity, SessionClaims } from './session.ts';
import type { Sessions } from './sessions.ts';
import type { Viewer } from './viewer.ts';

const BASE_NAME = 'rollcall';
const NAME = /^rollcall_[\w-]+$/;

/**
 * The cookies of lost keys look like those of other installations, and a kiosk would collect one at each
 * loss. nginx rejects a header of more than 8 kB.
 */
const MAX_FOREIGN_BYTES = 5000;

type Slot = { kind: Cookie; scope: CookieScope };
/** `claims` is null unless our keys decrypt the cookie. */
type SentCookie = Slot & { sealed: string; claims: SessionClaims | null };
type OwnCookie = SentCookie & { claims: SessionClaims };
type CookieContent = { sealed: string; forMs: number };

export type SessionCookiesDeps = {
  sessions: Pick<Sessions, 'read' | 'find'>;
  clientOf: ClientOf;
  root: string;
  publicOrigin: string | null;
  currentKeyId(): string;
};

/** `start`, `renew` and `clear` return `Set-Cookie` values, with the session's own cookie first. */
export type SessionCookies = {
  /** Returns the cookie of the newest valid session, or else of the newest one that has ended. */
  find(request: IncomingMessage): OwnCookie | null;
  start(request: IncomingMessage, identity: Identity, content: CookieContent): string[];
  /** Also removes cookies that a newer login replaced. `content` is null if no renewal is due. */
  renew(request: IncomingMessage, viewer: Viewer, content: CookieContent | null): string[];
  clear(request: IncomingMessage): string[];
};

export function createSessionCookies(deps: SessionCookiesDeps): SessionCookies {
  const { sessions, clientOf, root, publicOrigin } = deps;
  const isPublicSecure = publicOrigin?.startsWith('https:') === true;

  const sentIn = (request: IncomingMessage): SentCookie[] => {
    const { secure } = clientOf(request);
    // A reverse proxy may hide that a request for the public URL used HTTPS.
    const schemes = !secure && isPublicSecure ? [true, false] : [secure];
    return schemes.flatMap((each) => {
      const scope = { secure: each, root };
      const prefix = prefixOf(scope);
      return listCookies(request.headers, prefix + BASE_NAME).flatMap(({ name, value: sealed }) => {
        const kind = kindOf(name.slice(prefix.length));
        return NAME.test(kind.name) ? [{ kind, scope, sealed, claims: sessions.read(sealed) }] : [];
      });
    });
  };
  /**
   * The cookie in use comes first. There can be several, because browsers withhold them from an OIDC callback,
   * which then cannot reuse their name.
   */
  const ownOf = (sent: readonly SentCookie[]): OwnCookie[] => {
    const hasEnded = ({ sealed }: SentCookie): number => Number(sessions.find(sealed) === null);
    return sent
      .filter((cookie): cookie is OwnCookie => cookie.claims !== null)
      .toSorted((a, b) => hasEnded(a) - hasEnded(b) || b.claims.startedAtMs - a.claims.startedAtMs);
  };

  return {
    find: (request) => ownOf(sentIn(request))[0] ?? null,
    start(request, { by }, content) {
      // An OIDC provider always returns to the public URL.
      const isAtPublicUrl = by === 'oidc' || request.headers.origin === publicOrigin;
      const secure = clientOf(request).secure || (isPublicSecure && isAtPublicUrl);
      const sent = sentIn(request);
      const own = ownOf(sent);
      const slot = own.find(({ scope }) => scope.secure === secure) ?? {
        kind: kindOf(`${BASE_NAME}_${deps.currentKeyId()}`),
        scope: { secure, root },
      };
      return [write(slot, content), ...clearOthers([...own, ...excessOf(sent)], slot)];
    },
    renew(request, viewer, content) {
      if (viewer.session === null) return [];
      const own = ownOf(sentIn(request));
      const [slot] = own;
      if (slot === undefined) return [];
      return [...(content === null ? [] : [write(slot, content)]), ...clearOthers(own, slot)];
    },
    clear: (request) => ownOf(sentIn(request)).map(clear),
  };
}

const kindOf = (name: string): Cookie => ({ name, sameSite: 'Strict' });

const write = ({ kind, scope }: Slot, { sealed, forMs }: CookieContent): string =>
  writeCookie(sealed, forMs, scope, kind);

const clear = ({ kind, scope }: Slot): string => clearCookie(scope, kind);

const clearOthers = (slots: readonly Slot[], kept: Slot): string[] =>
  slots.map(clear).filter((line) => line !== clear(kept));

/** Returns the oldest foreign cookies beyond the limit. Browsers send older ones first (RFC 6265, 5.4). */
function excessOf(sent: readonly SentCookie[]): SentCookie[] {
  let bytes = 0;
  return sent
    .filter(({ claims }) => claims === null)
    .toReversed()
    .filter(({ kind, sealed }) => {
      bytes += kind.name.length + sealed.length;
      return bytes > MAX_FOREIGN_BYTES;
    });
}
