import { existsSync } from 'node:fs';
import {
  type FileHandle,
  constants,
  copyFile,
  mkdir,
  open,
  readdir,
  rename,
  rm,
  stat,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { formatBytes } from '#core/config/values.ts';
import { type StoreLocation, formatLocation } from '#core/history/location/location.ts';
import { RESTORE_ADVICE } from '#core/history/remedy.ts';
import { backUp, isIntactBackup, whyKeepBackup } from '#core/history/transfer/backup.ts';
import { escapeControlCharacters } from '#core/util/escape-control-characters.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { LogOutput } from '#core/util/log.ts';
import { inheritOwner } from '#core/util/ownership.ts';
import { type Output, successOutput, failureOutput } from '../output.ts';
import { writeFileAtomically } from './atomic-file.ts';
import { withProgress } from './progress.ts';

/**
 * The other files of the data directory that a restored Rollcall needs. The marks in `maintenance/` are left out,
 * because their absence is what keeps a restored run from continuing.
 */
const STATE_FILE = /^(?:.+\.(?:pin|endpoints)\.json|session\.keys)$/;

const stateFilesIn = async (directory: string): Promise<string[]> =>
  (await readdir(directory)).filter((name) => STATE_FILE.test(name)).toSorted();

async function withFile(
  path: string,
  flags: string | number,
  use: (file: FileHandle) => unknown,
): Promise<void> {
  await using file = await open(path, flags, 0o600);
  await use(file);
}

/**
 * Returns the names of the copies, which get the owner of `models`. Only that user may read them, because they include
 * the session keys.
 */
async function copyStateFiles(dataDir: string, to: string, models: readonly string[]): Promise<string[]> {
  const names = await stateFilesIn(dataDir);
  const earlier = await stateFilesIn(to).catch(() => []);
  for (const name of earlier) if (!names.includes(name)) await rm(join(to, name));
  if (names.length === 0) return names;
  await mkdir(to, { recursive: true, mode: 0o700 });
  await withFile(to, constants.O_DIRECTORY | constants.O_NOFOLLOW, ({ fd }) => inheritOwner(fd, ...models));
  const { uid } = await stat(dataDir);
  for (const name of names)
    await withFile(join(dataDir, name), 'r', async (source) => {
      await rm(join(to, name), { force: true });
      await withFile(join(to, name), 'wx', async (copy) => {
        // A link in the data directory must not make root hand over another user's file.
        if (uid === 0 || (await source.stat()).uid === uid) inheritOwner(copy.fd, ...models);
        await copy.writeFile(await source.readFile());
      });
    });
  return names;
}

/**
 * A damaged block inside a long value shows only as a damaged row. Backups must continue, so the one from before the
 * damage is copied to a name that the job does not replace.
 */
async function keepIfIntact(backup: string, kept: string): Promise<void> {
  if (!existsSync(backup) || !(await isIntactBackup(backup))) return;
  const part = `${kept}.part`;
  try {
    await rm(part, { force: true });
    await copyFile(backup, part, constants.COPYFILE_EXCL);
    inheritOwner(part, backup);
    await rename(part, kept);
  } finally {
    await rm(part, { force: true });
  }
}

function describeDamagedRow(damagedRow: string, kept: string): string {
  const earlier = existsSync(kept) ? `the last intact backup is ${kept}` : 'keep an earlier backup';
  return `rollcall: the backup is usable, but it contains ${escapeControlCharacters(damagedRow)}; ${earlier}; run ${INVOCATION.command} history check\n`;
}

/** What belongs to a backup, as suffixes of its name. */
const PARTS = ['', '.files', '.intact'];

/** Moves a backup to an unused name that the job does not replace. Returns that name. */
async function setAside(backup: string): Promise<string> {
  for (let number = 1; ; number += 1) {
    const kept = `${backup}.kept-${number}`;
    if (PARTS.some((part) => existsSync(kept + part))) continue;
    for (const part of PARTS) if (existsSync(backup + part)) await rename(backup + part, kept + part);
    return kept;
  }
}

/** After the database was emptied, the backup may be all that is left of the history. Returns a warning, if any. */
async function keepIfOtherHistory(backup: string, replacement: string): Promise<string> {
  const reason = existsSync(backup) ? await whyKeepBackup(backup, replacement) : null;
  if (reason === null) return '';
  const kept = await setAside(backup);
  return `rollcall: ${escapeControlCharacters(`the earlier backup ${reason}, so it is kept as ${kept}`)}; if the history was lost, ${RESTORE_ADVICE}; otherwise delete it\n`;
}

export function backupTo(
  to: string,
  place: StoreLocation,
  dataDir: string,
  force: boolean,
  progress: LogOutput,
): Promise<Output> {
  return writeFileAtomically(to, force, async (scratch) => {
    const backedUp = await withProgress(progress, (onProgress) => backUp(place, scratch, onProgress));
    if (!backedUp.ok) return failureOutput(`${formatLocation(place)} could not be backed up`, backedUp.error);
    const { damagedRow } = backedUp.value;
    // The earlier backup may be moved, and with it the model for the owner.
    inheritOwner(scratch, to);
    const keptWarning = await keepIfOtherHistory(to, scratch);
    const kept = `${to}.intact`;
    if (damagedRow !== null) await keepIfIntact(to, kept);
    const { size } = await stat(scratch);
    const copies = await copyStateFiles(dataDir, `${to}.files`, [scratch, dirname(to)]);
    const listed = copies.length === 0 ? '' : `${to}.files: ${copies.join(', ')}\n`;
    const warning = damagedRow === null ? '' : describeDamagedRow(damagedRow, kept);
    return successOutput(`${to}: ${formatBytes(size)}\n${listed}`, keptWarning + warning);
  });
}
