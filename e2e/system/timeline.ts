/** Formats observations for test failure messages, one line per change. */

import type { ClusterView } from '#core/wire/delta.ts';
import type { Verdict } from '#core/wire/verdict.ts';

/** A view, its arrival time in ms UTC, and the verdict at that time. */
export type ViewSample = { atMs: number; view: ClusterView; verdict: Verdict };

/** Times are seconds after `sinceMs`. */
export function describeViews(samples: readonly ViewSample[], sinceMs: number): string {
  return formatChanges(
    samples.map((sample) => ({ atMs: sample.atMs, text: describeView(sample) })),
    sinceMs,
  );
}

type Line = { atMs: number; text: string };

function formatChanges(lines: readonly Line[], sinceMs: number): string {
  const changed = lines.filter(({ text }, index) => text !== lines[index - 1]?.text);
  return changed.map(({ atMs, text }) => `  ${seconds(atMs - sinceMs)} ${text}\n`).join('');
}

function describeView({ view: { snapshot }, verdict }: ViewSample): string {
  const { failure, status } = snapshot.parts.members;
  const members = snapshot.members.map(
    ({ server_name, status: word, probe }) => `${server_name} ${word}/${probe.failure?.kind ?? probe.state}`,
  );
  const codes = verdict.reasons.map(({ code, level }) => `${code}(${level})`);
  const by = snapshot.cluster.answeringMember ?? 'nobody';
  return `${verdict.level} [${codes.join(' ')}] list ${failure?.kind ?? status} by ${by}: ${members.join(', ')}`;
}

const seconds = (ms: number): string => `${ms < 0 ? '-' : '+'}${(Math.abs(ms) / 1000).toFixed(2)} s`;
