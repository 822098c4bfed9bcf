import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);
const ROOT = join(import.meta.dirname, '../..');

/** Copies the tracked files, including uncommitted changes, to a temporary directory. */
export async function freshClone(): Promise<{ path: string; remove(): Promise<void> }> {
  const path = await mkdtemp(join(tmpdir(), 'rollcall-clone-'));
  const { stdout } = await execute('git', ['ls-files', '-z'], { cwd: ROOT });
  const files = stdout.split('\0').filter((file) => file !== '' && existsSync(join(ROOT, file)));
  for (const file of files) {
    await mkdir(dirname(join(path, file)), { recursive: true });
    await copyFile(join(ROOT, file), join(path, file));
  }
  return { path, remove: () => rm(path, { recursive: true, force: true }) };
}

/** Calls `use` with the Git URL of a temporary repository that has this checkout's files. */
export async function withGitUrl<T>(use: (url: string) => Promise<T>): Promise<T> {
  const clone = await freshClone();
  try {
    const git = (...args: string[]) => execute('git', args, { cwd: clone.path });
    await git('init', '--quiet');
    await git('add', '--all');
    await git('-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '-m', 'All');
    return await use(`git+file://${clone.path}`);
  } finally {
    await clone.remove();
  }
}

/** Runs `npm pack` with such a URL. Returns the path of the tarball. */
export async function packFromGit(directory: string): Promise<string> {
  const { stdout } = await withGitUrl((url) => execute('npm', ['pack', '--silent', url], { cwd: directory }));
  return join(directory, stdout.trim().split('\n').at(-1) ?? '');
}
