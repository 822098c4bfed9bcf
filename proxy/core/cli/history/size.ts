import { formatBytes, formatSize } from '#core/config/values.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import { type StoreLocation, formatLocation } from '#core/history/location/location.ts';
import type { Retention, StoreSize } from '#core/history/store.ts';
import { type Forecast, forecast } from '#core/history/upkeep/forecast.ts';
import { readSize } from '#core/history/upkeep/size.ts';
import { type Output, successOutput, failureOutput } from '../output.ts';
import { formatCount, toColumns } from './columns.ts';

export type SizeReport = {
  file: string;
  size: StoreSize;
  /** Projected bytes per table once all retention periods are full. */
  forecast: Forecast;
  maxBytes: number;
};

/** Runs `rollcall history --size`. */
export async function sizeCommand(
  place: StoreLocation,
  retention: Retention,
  json: boolean,
): Promise<Output> {
  const size = await readSize(place);
  const file = formatLocation(place);
  if (!size.ok) return failureOutput(`${file} could not be read`, size.error);
  const report = reportSize(file, size.value, retention);
  return successOutput(json ? sizeAsJson(report) : sizeAsText(report));
}

export function reportSize(file: string, size: StoreSize, retention: Retention): SizeReport {
  return { file, size, forecast: forecast(size, retention), maxBytes: retention.maxBytes };
}

export const sizeAsJson = (report: SizeReport): string => `${JSON.stringify(report, null, 2)}\n`;

export function sizeAsText({ file, size, forecast: full, maxBytes }: SizeReport): string {
  const clusters = size.clusters.map(({ cluster, members, series, firstMs, lastMs }) => [
    cluster,
    formatCount(members),
    formatCount(series),
    formatUtcTimestamp(firstMs),
    formatUtcTimestamp(lastMs),
  ]);
  const names = [...new Set([...Object.keys(full.tables), ...Object.keys(size.rows)])];
  const tables = names.map((name) => [name, formatCount(size.rows[name] ?? 0), inBytes(full.tables[name])]);
  const fits = full.total <= maxBytes;
  return [
    `${file}: ${formatBytes(size.bytes)}`,
    '',
    ...toColumns([['cluster', 'members', 'series', 'since', 'until'], ...clusters]),
    '',
    ...toColumns([
      ['table', 'rows now', 'when full'],
      ...tables,
      ['total', formatBytes(size.bytes), formatBytes(full.total)],
    ]),
    '',
    fits
      ? `The projected size is within history.maxSize (${formatSize(maxBytes)}).`
      : `The projected size exceeds history.maxSize (${formatSize(maxBytes)}): old records will be deleted early.`,
    '',
  ].join('\n');
}

/** Show a dash for tables that have no forecast because they stay small. */
const inBytes = (bytes: number | undefined): string => (bytes === undefined ? '-' : formatBytes(bytes));
