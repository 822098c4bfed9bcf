/** A plain HTML status summary, shown while the app loads and in browsers that cannot run it. */

import { timePartsOf } from '../../domain/text/local-time.ts';
import { reformatTimestamps } from '../../domain/text/utc.ts';
import { CLUSTER_RANK } from '../../domain/verdict/cluster-order.ts';
import type { ClusterSummary } from '../../wire/api.ts';
import type { Level } from '../../wire/verdict.ts';

const MAX_CLUSTERS = 10;

const LEVEL_LABELS: Readonly<Record<Level, string>> = {
  ok: 'OK',
  degraded: 'Degraded',
  critical: 'Critical',
  unknown: 'Unknown',
};

export function fallbackHtml(clusters: readonly ClusterSummary[], nowMs: number, timeZone: string): string {
  const { day, time, zone } = timePartsOf(nowMs, timeZone);
  const formatTime = (atMs: number): string => {
    const parts = timePartsOf(atMs, timeZone);
    return `${parts.day === day ? '' : `${parts.day}, `}${parts.time} ${parts.zone}`;
  };
  const worstFirst = clusters.toSorted((a, b) => CLUSTER_RANK[b.level] - CLUSTER_RANK[a.level]);
  const items = worstFirst
    .slice(0, MAX_CLUSTERS)
    .map(
      ({ name, level, sentence, demo }) =>
        `<li><strong>${LEVEL_LABELS[level]}: <bdi>${escapeHtml(name)}</bdi>${demo ? ' (DEMO)' : ''}</strong> <bdi>${escapeHtml(reformatTimestamps(sentence, nowMs, formatTime))}</bdi></li>`,
    );
  const more = clusters.length - items.length;
  if (more > 0) items.push(`<li>and ${more} more</li>`);
  return `<p>At ${day}, ${time} ${zone}:</p><ul>${items.join('')}</ul>`;
}

export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => `&#${character.codePointAt(0)};`);
