import { createWriteStream } from 'node:fs';
import type { Writable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { quote } from '#core/config/problems.ts';
import { suggest } from '#core/domain/text/suggest.ts';
import { type StoreLocation, formatLocation } from '#core/history/location/location.ts';
import { type ExportScope, exportHistory } from '#core/history/transfer/export.ts';
import { readSize } from '#core/history/upkeep/size.ts';
import { EXIT, type Output, successOutput, failureOutput, errorOutput } from '../output.ts';
import { writeFileAtomically } from './atomic-file.ts';
import { formatCount } from './columns.ts';

type ExportOptions = {
  place: StoreLocation;
  /** Output file, or null to write to `out`. */
  to: string | null;
  force: boolean;
  scope: ExportScope;
  out: Writable;
};

export async function exportTo({ place, to, force, scope, out }: ExportOptions): Promise<Output> {
  const { cluster, withTokens = false } = scope;
  if (cluster !== undefined && withTokens)
    return errorOutput('--with-tokens: tokens belong to no cluster; remove --cluster or --with-tokens');
  const unknown = cluster === undefined ? null : await checkClusterExists(cluster, place);
  if (unknown !== null) return unknown;
  const note = `Not exported: ${omissions(scope)}.\n`;
  if (to === null) return writeInto(out, place, scope, () => successOutput('', note));
  return writeFileAtomically(to, force, async (scratch) => {
    const stream = createWriteStream(scratch, { mode: 0o600 });
    const output = await writeInto(stream, place, scope, (rows) =>
      successOutput(`${to}: ${formatCount(rows)} rows\n${note}`),
    );
    if (output.exitCode === EXIT.ok) await finished(stream.end());
    else stream.destroy();
    return output;
  });
}

function omissions({ cluster, withTokens }: ExportScope): string {
  const always = 'queued notifications and the status of channels';
  if (cluster !== undefined) return `the audit log, logouts, API tokens, display links, ${always}`;
  return withTokens === true ? always : `API tokens and display links (add --with-tokens), ${always}`;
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
  scope: ExportScope,
  summarize: (rows: number) => Output,
): Promise<Output> {
  // Errors are handled in the write callback below.
  stream.on('error', () => {});
  const write = (lines: string): Promise<void> =>
    new Promise((resolve, reject) => {
      stream.write(lines, (error) => (error ? reject(error) : resolve()));
    });
  const rows = await exportHistory(place, write, scope);
  return rows.ok
    ? summarize(rows.value)
    : failureOutput(`${formatLocation(place)} could not be exported`, rows.error);
}
