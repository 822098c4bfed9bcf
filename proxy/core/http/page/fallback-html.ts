/** A plain HTML status summary, shown while the app loads and in browsers that cannot run it. */

import { instanceCount } from '#core/domain/problems/phrases.ts';
import { timePartsOf } from '#core/domain/text/local-time.ts';
import { reformatTimestamps } from '#core/domain/text/utc.ts';
import { clustersByAttention } from '#core/domain/verdict/attention.ts';
import { type Look, lookOfCluster } from '#core/domain/verdict/look.ts';
import type { ClusterSummary } from '#core/wire/api.ts';
import { type Standing } from '#core/wire/briefing.ts';

const MAX_CLUSTERS = 10;

const LEVEL_LABELS: Readonly<Record<Look, string>> = {
  ok: 'OK',
  degraded: 'Degraded',
  critical: 'Critical',
  unknown: 'Unknown',
  unreachable: 'Unreachable',
};

function describeStanding({ outage, instances, handling }: Partial<Standing> = {}): string {
  const lastKnown =
    outage === 'unreachable' && instances ? ` It last had ${instanceCount(instances)} running.` : '';
  return `${lastKnown}${handling ? ` This is ${handling}.` : ''}`;
}

export function fallbackHtml(clusters: readonly ClusterSummary[], nowMs: number, timeZone: string): string {
  const { day, time, zone } = timePartsOf(nowMs, timeZone);
  const formatTime = (atMs: number): string => {
    const parts = timePartsOf(atMs, timeZone);
    return `${parts.day === day ? '' : `${parts.day}, `}${parts.time} ${parts.zone}`;
  };
  const items = clustersByAttention(clusters)
    .slice(0, MAX_CLUSTERS)
    .map(
      ({ name, level, sentence, demo, problems = [] }) =>
        `<li><strong>${LEVEL_LABELS[lookOfCluster({ level, problems })]}: <bdi>${escapeHtml(name)}</bdi>${demo ? ' (DEMO)' : ''}</strong> <bdi>${escapeHtml(reformatTimestamps(sentence, nowMs, formatTime))}</bdi>${describeStanding(problems[0]?.standing)}</li>`,
    );
  const more = clusters.length - items.length;
  if (more > 0) items.push(`<li>and ${more} more</li>`);
  return `<p>At ${day}, ${time} ${zone}:</p><ul>${items.join('')}</ul>`;
}

export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => `&#${character.codePointAt(0)};`);
