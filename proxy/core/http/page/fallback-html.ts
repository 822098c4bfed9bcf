/** A plain HTML status summary, shown while the app loads and in browsers that cannot run it. */

import { instanceCount } from '../../domain/problems/phrases.ts';
import { timePartsOf } from '../../domain/text/local-time.ts';
import { reformatTimestamps } from '../../domain/text/utc.ts';
import { clustersByAttention } from '../../domain/verdict/attention.ts';
import type { ClusterSummary } from '../../wire/api.ts';
import { type Standing } from '../../wire/briefing.ts';
import type { Level } from '../../wire/verdict.ts';

const MAX_CLUSTERS = 10;

const LEVEL_LABELS: Readonly<Record<Level, string>> = {
  ok: 'OK',
  degraded: 'Degraded',
  critical: 'Critical',
  unknown: 'Unknown',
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
      ({ name, level, sentence, demo, problems: [first] = [] }) =>
        `<li><strong>${first?.standing.outage === 'unreachable' ? 'Unreachable' : LEVEL_LABELS[level]}: <bdi>${escapeHtml(name)}</bdi>${demo ? ' (DEMO)' : ''}</strong> <bdi>${escapeHtml(reformatTimestamps(sentence, nowMs, formatTime))}</bdi>${describeStanding(first?.standing)}</li>`,
    );
  const more = clusters.length - items.length;
  if (more > 0) items.push(`<li>and ${more} more</li>`);
  return `<p>At ${day}, ${time} ${zone}:</p><ul>${items.join('')}</ul>`;
}

export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => `&#${character.codePointAt(0)};`);
