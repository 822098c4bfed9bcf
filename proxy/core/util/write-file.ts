import {
  closeSync,
  fchmodSync,
  fsyncSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { inheritOwner } from './ownership.ts';

/** Also applies to a new configuration file, because secrets may be added to it later. */
const OWNER_ONLY = 0o600;
const GROUP_READ = 0o040;
const OTHERS_READ = 0o004;

/** Creates a private file for the owner of `models`. Throws EEXIST if it exists. */
export function createFile(path: string, text: string, models: readonly string[]): void {
  write(path, text, (file) => shareLike(file, models));
}

/** Removes the temporary files of killed processes. One can have had this process's ID, as in a container. */
function removeLeftovers(path: string): void {
  const [directory, prefix] = [dirname(path), `${basename(path)}.`];
  for (const name of readdirSync(directory)) {
    const pid = name.startsWith(prefix) ? /^(\d+)\.tmp$/.exec(name.slice(prefix.length))?.[1] : undefined;
    if (pid !== undefined && (Number(pid) === process.pid || !isRunning(Number(pid))))
      rmSync(join(directory, name), { force: true });
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}

/** Replaces or creates a file atomically, preserving its owner as root, and its mode unless one is given. */
export function replaceFile(path: string, text: string, mode?: number): void {
  const tempPath = `${path}.${process.pid}.tmp`;
  const old = statSync(path, { throwIfNoEntry: false });
  removeLeftovers(path);
  write(tempPath, text, (file) => {
    if (old === undefined) shareLike(file, [dirname(path)]);
    else inheritOwner(file, path);
    const wanted = mode ?? old?.mode;
    if (wanted !== undefined) fchmodSync(file, wanted & 0o777);
  });
  try {
    renameSync(tempPath, path);
  } catch (error) {
    rmSync(tempPath, { force: true });
    throw error;
  }
}

/** Returns the file that `path` refers to, even if that file does not exist yet. */
export function followLinks(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? resolve(realpathSync(dirname(path)), readlinkSync(path)) : path;
}

/** If root owns the configuration and only its group may read it, the service reads through that group. */
function shareLike(file: number, models: readonly string[]): void {
  const owner = inheritOwner(file, ...models);
  if (owner?.uid === 0 && (owner.mode & (GROUP_READ | OTHERS_READ)) === GROUP_READ)
    fchmodSync(file, OWNER_ONLY | GROUP_READ);
}

/** Creates a file, and removes it again if it cannot be completed. */
function write(path: string, text: string, setAccess: (file: number) => void): void {
  const file = openSync(path, 'wx', OWNER_ONLY);
  try {
    setAccess(file);
    writeFileSync(file, text);
    fsyncSync(file);
  } catch (error) {
    rmSync(path, { force: true });
    throw error;
  } finally {
    closeSync(file);
  }
}
