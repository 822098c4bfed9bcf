import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { Writable } from 'node:stream';
import { quote } from '../../config/problems.ts';
import { suggest } from '../../domain/suggest.ts';
import { exportHistory } from '../../history/export.ts';
import { type Place, nameOfPlace } from '../../history/place.ts';
import { readSize } from '../../history/size.ts';
import { EXIT, type Output, done, failed, refused } from '../output.ts';
import { formatCount } from './columns.ts';
import { writeWhole } from './whole-file.ts';

type Export = {
  place: Place;
  /** Output file, or null to write to `out`. */
  to: string | null;
  force: boolean;
  /** Undefined exports all clusters. */
  cluster: string | undefined;
  out: Writable;
};

export async function exportTo({ place, to, force, cluster, out }: Export): Promise<Output> {
  const unknown = cluster === undefined ? null : await findUnknown(cluster, place);
  if (unknown !== null) return unknown;
  if (to === null) return writeInto(out, place, cluster, () => '');
  return writeWhole(to, force, async (scratch) => {
    const stream = createWriteStream(scratch, { mode: 0o600 });
    const output = await writeInto(stream, place, cluster, (rows) => `${to}: ${formatCount(rows)} rows\n`);
    if (output.exitCode === EXIT.ok) await finished(stream.end());
    else stream.destroy();
    return output;
  });
}

/** Returns an error if the history has no cluster with this name, otherwise null. */
async function findUnknown(cluster: string, place: Place): Promise<Output | null> {
  const size = await readSize(place);
  if (!size.ok) return failed(`${nameOfPlace(place)} could not be read`, size.error);
  const names = size.value.clusters.map((each) => each.cluster);
  if (names.includes(cluster)) return null;
  const meant = suggest(cluster, names);
  const hint = meant === undefined ? `it has ${names.join(', ') || 'none'}` : `did you mean ${meant}?`;
  return refused(`--cluster: the history has no cluster ${quote(cluster)}; ${hint}`);
}

async function writeInto(
  stream: Writable,
  place: Place,
  cluster: string | undefined,
  told: (rows: number) => string,
): Promise<Output> {
  // Errors are handled in the write callback below.
  stream.on('error', () => {});
  const write = (lines: string): Promise<void> =>
    new Promise((resolve, reject) => {
      stream.write(lines, (error) => (error ? reject(error) : resolve()));
    });
  const rows = await exportHistory(place, write, cluster);
  return rows.ok ? done(told(rows.value)) : failed(`${nameOfPlace(place)} could not be exported`, rows.error);
}
