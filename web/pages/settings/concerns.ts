/** Detects configuration problems to show on the settings page. */
import type { ClusterSettings, SettingsResponse } from '~wire/settings.ts';
import { expiryWarning, describeGrant } from '../../lib/certificate-labels.ts';

/** `shape` is `unknown` if Rollcall cannot determine whether there is a problem. */
export type Concern = { shape: 'attention' | 'unknown'; text: string };

const MAX_LISTED_CLUSTERS = 3;

/** Returns the problems in the order of the panels on the page. */
export function concernsOf({ clusters, access, record, nowMs }: SettingsResponse): Concern[] {
  const real = clusters.filter(({ from }) => from !== 'demo');
  const unrestricted = real.filter(
    ({ grant, allowWriteAccess }) => describeGrant(grant, allowWriteAccess).needsAttention,
  );
  const unknownGrant = real.filter(({ grant }) => grant === null);
  const expiring = real.filter(({ clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs = null }) =>
    [clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs].some(
      (atMs) => expiryWarning(atMs, nowMs) !== null,
    ),
  );
  const failing = clusters.filter(({ recording }) => recording.state === 'failing');
  const { logIn, loopback, tls } = access;
  const isPlainHttp = !loopback && tls === null && access.publicUrl?.startsWith('https:') !== true;
  const tlsExpiry = tls === null ? null : expiryWarning(tls.notAfterMs, nowMs);
  return [
    unrestricted.length > 0 && warning(`Rollcall's certificate is unrestricted: ${listNames(unrestricted)}.`),
    expiring.length > 0 &&
      warning(`A certificate has expired or expires within 30 days: ${listNames(expiring)}.`),
    unknownGrant.length > 0 && {
      shape: 'unknown' as const,
      text: `The permissions of Rollcall's certificate are unknown: ${listNames(unknownGrant)}.`,
    },
    logIn === null && !loopback && warning('Other machines can access Rollcall without logging in.'),
    logIn !== null &&
      isPlainHttp &&
      warning('Other machines can reach Rollcall over plain HTTP, so passwords can be intercepted.'),
    tlsExpiry !== null && warning(`Rollcall's HTTPS certificate ${tlsExpiry}.`),
    failing.length > 0 && warning(`History is not being recorded: ${listNames(failing)}.`),
    record.file === null &&
      real.length > 0 &&
      warning('History is stored in memory only and is lost when Rollcall stops.'),
  ].filter((concern) => concern !== false);
}

const warning = (text: string): Concern => ({ shape: 'attention', text });

/** Lists the first few cluster names, followed by a count of the rest. */
function listNames(clusters: readonly ClusterSettings[]): string {
  const names = clusters.slice(0, MAX_LISTED_CLUSTERS).map(({ name }) => name);
  const more = clusters.length - names.length;
  return more === 0 ? names.join(', ') : `${names.join(', ')} and ${more} more`;
}
