/** Reports how far the history reaches, and whether the size limit threatens it. */

import { formatBytes, formatSize } from '#core/config/values.ts';
import { describeLimitShare, isNearSizeLimit } from '#core/domain/history-limit.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import type { Retention, StoreSize } from '#core/history/store.ts';
import { forecast } from '#core/history/upkeep/forecast.ts';
import { type Finding, reporterFor } from './finding.ts';

const REMEDY = 'raise history.maxSize, or shorten history.keep; see docs/history.md';

export function examineRetention(subject: string, size: StoreSize, retention: Retention): Finding[] {
  const { clusters, usedBytes = size.bytes } = size;
  if (clusters.length === 0) return [];
  const reporter = reporterFor(subject);
  const { maxBytes } = retention;
  const firstMs = Math.min(...clusters.map((each) => each.firstMs));
  const figures = { usedBytes, maxBytes, firstMs };
  const what = `the history reaches back to ${formatUtcTimestamp(firstMs)} and uses ${describeLimitShare(usedBytes, maxBytes)} (${formatSize(maxBytes)})`;
  const cutoffs = clusters.flatMap(({ cluster, shortLivedFromMs }) =>
    shortLivedFromMs === undefined
      ? []
      : reporter.note(
          'retention',
          `the size limit has deleted the records of short-lived instances of ${cluster} before ${formatUtcTimestamp(shortLivedFromMs)}`,
          null,
          { shortLivedFromMs },
        ),
  );
  if (isNearSizeLimit(usedBytes, maxBytes))
    return [
      reporter.warning('retention', `${what}; at the limit, old records are deleted early`, REMEDY, figures),
      ...cutoffs,
    ];
  const { total } = forecast(size, retention);
  return [
    total > maxBytes
      ? reporter.note('retention', `${what}, but is projected to need ${formatBytes(total)}`, REMEDY, figures)
      : reporter.ok('retention', what, figures),
    ...cutoffs,
  ];
}
