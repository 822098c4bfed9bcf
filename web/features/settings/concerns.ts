/** Detects configuration problems to show on the settings page. */

import { describeLimitShare, isNearSizeLimit } from '~domain/history-limit.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { ClusterSettings, SettingsResponse } from '~wire/settings.ts';
import type { SettingsSection } from '#web/core/url/settings-paths.ts';
import { expiryWarning, describeGrant } from '#web/lib/access/certificate-labels.ts';

export type Concern = {
  /** `unknown` if Rollcall cannot determine whether there is a problem. */
  shape: 'attention' | 'unknown';
  text: string;
  section: SettingsSection;
  /** The keys of the affected clusters. Empty outside the clusters section. */
  clusters: string[];
};

const MAX_LISTED_CLUSTERS = 4;

/** Returns the problems in the order of the sections. */
export function concernsOf(settings: SettingsResponse): Concern[] {
  const { clusters, access, record, nowMs, unmatchedNames = [] } = settings;
  const real = clusters.filter(({ from }) => from !== 'demo');
  const unrestricted = real.filter(
    ({ grant, allowWriteAccess }) => describeGrant(grant, allowWriteAccess).needsAttention,
  );
  const unknownGrant = real.filter(({ grant }) => grant === null);
  const expiring = real.filter(({ clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs = null, actions }) =>
    [clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs, actions?.notAfterMs ?? null].some(
      (atMs) => expiryWarning(atMs, nowMs) !== null,
    ),
  );
  const unknownRights = real.filter(({ actions }) => actions?.rights?.state === 'unreadable');
  const failing = clusters.filter(({ recording }) => recording.state === 'failing');
  const { logIn, loopback, tls } = access;
  const isPlainHttp = !loopback && tls === null && access.publicUrl?.startsWith('https:') !== true;
  const tlsExpiry = tls === null ? null : expiryWarning(tls.notAfterMs, nowMs);
  const { usedBytes, retention } = record;
  return [
    aboutClusters('attention', "Rollcall's certificate is unrestricted", unrestricted),
    aboutClusters('attention', 'A certificate has expired or expires within 30 days', expiring),
    aboutClusters('unknown', "The permissions of Rollcall's certificate are unknown", unknownGrant),
    aboutClusters('unknown', 'The rights of the actions certificate could not be read', unknownRights),
    ...unmatchedNames.map((what) => warning('clusters', `In the configuration, ${what}.`)),
    logIn === null &&
      !loopback &&
      warning('access', 'Other machines can access Rollcall without logging in.'),
    logIn !== null &&
      isPlainHttp &&
      warning(
        'access',
        'Other machines can reach Rollcall over plain HTTP, so passwords can be intercepted.',
      ),
    tlsExpiry !== null && warning('access', `Rollcall's HTTPS certificate ${tlsExpiry}.`),
    failing.length > 0 && warning('storage', `History is not being recorded: ${listNames(failing)}.`),
    usedBytes !== undefined &&
      isNearSizeLimit(usedBytes, retention.maxBytes) &&
      warning(
        'storage',
        `The history uses ${describeLimitShare(usedBytes, retention.maxBytes)}. At the limit, old records are deleted early. Raise the limit to keep them.`,
      ),
    record.file === null &&
      real.length > 0 &&
      warning('storage', 'History is stored in memory only and is lost when Rollcall stops.'),
  ].filter((concern) => concern !== false);
}

const warning = (section: SettingsSection, text: string): Concern => ({
  shape: 'attention',
  text,
  section,
  clusters: [],
});

const aboutClusters = (
  shape: Concern['shape'],
  problem: string,
  clusters: readonly ClusterSettings[],
): Concern | false =>
  clusters.length > 0 && {
    shape,
    text: `${problem}: ${listNames(clusters)}.`,
    section: 'clusters',
    clusters: clusters.map(({ key }) => key),
  };

/** Lists the first few cluster names, followed by a count of the rest. */
function listNames(clusters: readonly ClusterSettings[]): string {
  const names = clusters.map(({ name }) => name);
  return nameList(names, { max: MAX_LISTED_CLUSTERS });
}
