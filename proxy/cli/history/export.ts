import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { Writable } from 'node:stream';
import { quote } from '../../config/problems.ts';
import { suggest } from '../../domain/suggest.ts';
import { exportHistory } from '../../history/export.ts';
import { type StoreLocation, formatLocation } from '../../history/location.ts';
import { readSize } from '../../history/size.ts';
import { EXIT, type Output, successOutput, failureOutput, errorOutput } from '../output.ts';
import { formatCount } from './columns.ts';
import { writeFileAtomically } from './atomic-file.ts';

type ExportOptions = {
  place: StoreLocation;
  /** Output file, or null to write to `out`. */
  to: string | null;
  force: boolean;
  /** The cluster to export, or undefined for all. */
  cluster: string | undefined;
  out: Writable;
};

export async function exportTo({ place, to, force, cluster, out }: ExportOptions): Promise<Output> {
  const unknown = cluster === undefined ? null : await checkClusterExists(cluster, place);
  if (unknown !== null) return unknown;
  if (to === null) return writeInto(out, place, cluster, () => '');
  return writeFileAtomically(to, force, async (scratch) => {
    const stream = createWriteStream(scratch, { mode: 0o600 });
    const output = await writeInto(stream, place, cluster, (rows) => `${to}: ${formatCount(rows)} rows\n`);
    if (output.exitCode === EXIT.ok) await finished(stream.end());
    else stream.destroy();
    return output;
  });
}

/** Returns an error if the history has no cluster with this name, otherwise null. */
async function checkClusterExists(cluster: string, place: StoreLocation): Promise<Output | null> {
  const size = await readSize(place);
  if (!size.ok) return failureOutput(`${formatLocation(place)} could not be read`, size.error);
  const names = size.value.clusters.map((each) => each.cluster);
  if (names.includes(cluster)) return null;
  const suggestion = suggest(cluster, names);
  const hint =
    suggestion === undefined ? `it has ${names.join(', ') || 'none'}` : `did you mean ${suggestion}?`;
  return errorOutput(`--cluster: the history has no cluster ${quote(cluster)}; ${hint}`);
}

async function writeInto(
  stream: Writable,
  place: StoreLocation,
  cluster: string | undefined,
  formatSummary: (rows: number) => string,
): Promise<Output> {
  // Errors are handled in the write callback below.
  stream.on('error', () => {});
  const write = (lines: string): Promise<void> =>
    new Promise((resolve, reject) => {
      stream.write(lines, (error) => (error ? reject(error) : resolve()));
    });
  const rows = await exportHistory(place, write, cluster);
  return rows.ok
    ? successOutput(formatSummary(rows.value))
    : failureOutput(`${formatLocation(place)} could not be exported`, rows.error);
}
