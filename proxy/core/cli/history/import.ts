import { type StoreLocation, formatLocation } from '#core/history/location/location.ts';
import { acquireLock } from '#core/history/location/lock.ts';
import type { ConversionOptions } from '#core/history/migration/convert.ts';
import { openStore } from '#core/history/open.ts';
import { type ImportOptions, type ImportResult, importHistory } from '#core/history/transfer/import.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Output, dataInUse, successOutput, failureOutput } from '../output.ts';
import { formatCount } from './columns.ts';
import { readLines } from './lines.ts';

function formatNotes({ tokens, damaged }: ImportResult): string {
  const access =
    tokens === 0
      ? 'No active API tokens or display links were imported. Create them again if you need them.\n'
      : `API tokens and display links imported: ${formatCount(tokens)}. Any that were revoked after the export are valid again.\n`;
  return damaged === 0
    ? access
    : `${access}Damaged rows imported: ${formatCount(damaged)}. Run ${INVOCATION.command} history check to list them.\n`;
}

/**
 * Runs `rollcall history import FILE`. Locks the data directory, so that a running server cannot mix its rows
 * with the import.
 */
export async function importFrom(
  from: string,
  place: StoreLocation,
  dataDir: string,
  pid: number,
  options: ImportOptions & Pick<ConversionOptions, 'clusters'>,
): Promise<Output> {
  const lock = acquireLock(dataDir, pid);
  if (!lock.ok) {
    return lock.error.kind === 'held'
      ? dataInUse(dataDir, lock.error.pid, 'stop that process before importing')
      : failureOutput(`${dataDir} could not be locked`, lock.error);
  }
  using stack = new DisposableStack();
  stack.defer(() => lock.value.release());
  const file = formatLocation(place);
  const rows = await importHistory(place, readLines(from), options);
  if (!rows.ok) return failureOutput(`${from} could not be imported into ${file}`, rows.error);
  let warnings = '';
  const opened = await openStore(place, {
    clusters: options.clusters,
    log(level, message) {
      if (level === 'warn') warnings += `rollcall: ${message}\n`;
    },
  });
  if (!opened.ok)
    return failureOutput(`${from} was imported, but is not converted until Rollcall starts`, opened.error);
  await opened.value.close();
  return successOutput(`${file}: ${formatCount(rows.value.rows)} rows\n${formatNotes(rows.value)}`, warnings);
}
