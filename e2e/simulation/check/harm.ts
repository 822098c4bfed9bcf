/** How much each kind of violation harms the user. */

export const HARMS = {
  a: 'not told, or told OK',
  b: 'paged for nothing, or misdirected',
  c: 'a wrong cause or time',
  d: 'wording, or views that differ',
} as const;

export type Harm = keyof typeof HARMS;

/** A key is an invariant or the start of a kind. The longest one that matches applies. */
const HARM_OF_KIND: Readonly<Record<string, Harm>> = {
  'no-false-green': 'a',
  'no-false-alarm': 'b',
  'no-false-alarm/before-fault': 'c',
  'resolved-means-recovered': 'a',
  'resolved-means-recovered/ends-early': 'c',
  'one-outage-one-incident': 'c',
  'one-outage-one-incident/no-incident': 'a',
  'one-outage-one-incident/split': 'b',
  'every-notification-arrives': 'b',
  'every-notification-arrives/not-notified': 'a',
  'upgrade-outages-are-notified': 'a',
  'upgrade-outages-are-notified/member-omitted': 'b',
  'upgrade-outages-are-notified/not-in-resolution': 'c',
  'problems-have-incidents': 'a',
  'messages-are-news': 'd',
  'exports-agree': 'c',
  'views-agree': 'd',
  'views-agree/history-lost': 'c',
  'views-agree/message-duration': 'c',
  'views-agree/page-omits': 'c',
  'views-agree/past': 'c',
  'views-agree/report-omits': 'c',
  'causes-are-true': 'c',
  'causes-are-true/maintenance': 'a',
  'causes-are-true/quorum/holds': 'a',
  'causes-are-true/quorum/lost': 'b',
  'causes-are-true/probably-running': 'b',
  'availability-is-true': 'c',
  'instance-history-is-true': 'c',
  'advice-is-safe': 'a',
  'reboots-are-reported': 'c',
  'reboots-are-reported/no-incident': 'a',
  'reboots-are-reported/not-notified': 'a',
  'reboots-are-reported/not-once': 'd',
  'reboots-are-reported/instance-omitted': 'd',
  'cut-off-blames-nobody': 'b',
  'cut-off-blames-nobody/charged': 'c',
  'maintenance-spares-rollcall': 'b',
  'quiet-failures-are-reported': 'b',
  'quiet-failures-are-reported/late': 'c',
  'quiet-failures-are-reported/missed': 'a',
  'does-no-harm': 'b',
  'everything-recovers': 'b',
};

/** A kind without a class counts as the worst, and so does a run that does not complete. */
export function harmOf(kind: string): Harm {
  const parent = kind.split('/').slice(0, -1).join('/');
  return HARM_OF_KIND[kind] ?? (parent === '' ? 'a' : harmOf(parent));
}

/** Returns undefined for a run without violations. */
export const worstHarm = (kinds: readonly string[]): Harm | undefined => kinds.map(harmOf).toSorted()[0];
