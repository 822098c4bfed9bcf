/** Puts the times in the proxy's sentences on the page's clock. */

import { reformatTimestamps } from '~domain/text/utc.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { Assessment } from '~wire/briefing.ts';
import { type Zone, formatInstant } from '../time/instant.ts';

export const textInZone = (text: string, writtenAtMs: number, zone: Zone): string =>
  reformatTimestamps(text, writtenAtMs, (atMs) => formatInstant(atMs, zone, writtenAtMs));

/** Most assessments have no time. They keep their identity, so that memoized components do not render again. */
export function assessmentInZone(assessment: Assessment, writtenAtMs: number, zone: Zone): Assessment {
  const { verdict, briefing } = assessment;
  const local = (text: string): string => textInZone(text, writtenAtMs, zone);
  const texts = [
    ...verdict.reasons.map(({ text }) => text),
    ...briefing.flatMap(({ title, detail }) => [title, detail]),
  ];
  if (texts.every((text) => local(text) === text)) return assessment;
  return {
    verdict: {
      ...verdict,
      sentence: local(verdict.sentence),
      reasons: verdict.reasons.map((reason) => ({ ...reason, text: local(reason.text) })),
    },
    briefing: briefing.map((item) => ({
      ...item,
      title: local(item.title),
      detail: local(item.detail),
      evidence: item.evidence.map(local),
    })),
  };
}

export function summaryInZone(summary: ClusterSummary, writtenAtMs: number, zone: Zone): ClusterSummary {
  const { sentence, problems } = summary;
  const local = (text: string): string => textInZone(text, writtenAtMs, zone);
  return {
    ...summary,
    sentence: local(sentence),
    ...(problems && { problems: problems.map((each) => ({ ...each, title: local(each.title) })) }),
  };
}
