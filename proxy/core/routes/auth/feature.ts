import type { Feature } from '#core/http/feature.ts';
import { registerDisplays } from './display-routes.ts';
import { registerOidcLogin } from './oidc-routes.ts';
import { registerSession } from './session-routes.ts';
import { registerTokens } from './token-routes.ts';

export const authFeature: Feature = (app, { access, passwords, oidc, tokens, audit, clusters, now }) => {
  registerSession(app, { access, passwords, audit });
  registerDisplays(app, { access, tokens, audit, clusters: clusters.keys, now });
  registerTokens(app, { access, tokens, audit, clusters: clusters.keys, now });
  registerOidcLogin(app, { access, oidc, audit });
};
