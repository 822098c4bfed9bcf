import { LEVEL_RANK } from '~domain/assess.ts';
import type { Level } from '~wire/verdict.ts';

/** Summarizes several clusters in one sentence, worst level first. */
export function clustersSentence(levels: readonly Level[], proxyLost: boolean): string {
  if (proxyLost && levels.every((level) => level === 'unknown'))
    return 'No data: this page cannot reach Rollcall.';
  const troubled = levels.filter((level) => level !== 'ok').toSorted((a, b) => LEVEL_RANK[b] - LEVEL_RANK[a]);
  if (troubled.length === 0) {
    if (levels.length === 1) return 'The cluster is fine.';
    return `${levels.length === 2 ? 'Both' : `All ${levels.length}`} clusters are fine.`;
  }
  const counts = [...Map.groupBy(troubled, (level) => level)].map(([level, those], index) => {
    const what = index > 0 ? '' : those.length === 1 ? ' cluster' : ' clusters';
    return `${those.length}${what} ${level}`;
  });
  return `${counts.join(', ')}.`;
}
