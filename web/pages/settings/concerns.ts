/** Detects configuration problems to show on the settings page. */
import type { ClusterSettings, SettingsAnswer } from '~wire/settings.ts';
import { endingTold, grantTold } from '../../lib/certificate-words.ts';

/** `shape` is `unknown` if Rollcall cannot determine whether there is a problem. */
export type Concern = { shape: 'attention' | 'unknown'; text: string };

const NAMED = 3;

/** Returns the problems in the order of the panels on the page. */
export function concernsOf({ clusters, access, record, nowMs }: SettingsAnswer): Concern[] {
  const real = clusters.filter(({ from }) => from !== 'demo');
  const unrestricted = real.filter(({ grant }) => grant !== null && grantTold(grant).asks);
  const unsaid = real.filter(({ grant }) => grant === null);
  const ending = real.filter(
    ({ clientNotAfterMs, serverNotAfterMs }) =>
      endingTold(clientNotAfterMs, nowMs) !== null || endingTold(serverNotAfterMs, nowMs) !== null,
  );
  const failing = clusters.filter(({ recording }) => recording.state === 'failing');
  const { logIn, loopback, tls } = access;
  const plain = !loopback && tls === null && access.publicUrl?.startsWith('https:') !== true;
  const tlsEnding = tls === null ? null : endingTold(tls.notAfterMs, nowMs);
  return [
    unrestricted.length > 0 && asks(`Rollcall's certificate is unrestricted: ${named(unrestricted)}.`),
    ending.length > 0 && asks(`A certificate has expired or expires within 30 days: ${named(ending)}.`),
    unsaid.length > 0 && {
      shape: 'unknown' as const,
      text: `The permissions of Rollcall's certificate are unknown: ${named(unsaid)}.`,
    },
    logIn === null && !loopback && asks('Other machines can access Rollcall without logging in.'),
    logIn !== null &&
      plain &&
      asks('Other machines can reach Rollcall over plain HTTP, so passwords can be intercepted.'),
    tlsEnding !== null && asks(`Rollcall's HTTPS certificate ${tlsEnding}.`),
    failing.length > 0 && asks(`History is not being recorded: ${named(failing)}.`),
    record.file === null &&
      real.length > 0 &&
      asks('History is stored in memory only and is lost when Rollcall stops.'),
  ].filter((concern) => concern !== false);
}

const asks = (text: string): Concern => ({ shape: 'attention', text });

/** Lists the first few cluster names, followed by a count of the rest. */
function named(clusters: readonly ClusterSettings[]): string {
  const names = clusters.slice(0, NAMED).map(({ name }) => name);
  const more = clusters.length - names.length;
  return more === 0 ? names.join(', ') : `${names.join(', ')} and ${more} more`;
}
