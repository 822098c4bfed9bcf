import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { testsOf } from './areas.ts';
import { ROOT } from './program.ts';

const execute = promisify(execFile);

/**
 * Returns the tests affected by changes since `commit`, including uncommitted ones, or an error message. The
 * default commit is the merge base with origin, or else HEAD~1.
 */
export async function changedTests(commit?: string): Promise<string[] | string> {
  const since = commit ?? ((await git('merge-base', 'HEAD', 'origin/HEAD'))?.trim() || 'HEAD~1');
  const changed = await git('diff', '--name-only', since, '--');
  if (changed === null) return `Commit ${since} not found. Usage: npm run test:full -- --changed COMMIT`;
  const added = await git('ls-files', '--others', '--exclude-standard');
  const all = await git('ls-files', '--cached', '--others', '--exclude-standard');
  const tests = linesOf(all).filter((file) => /\.(?:test|contract|system|e2e)\.tsx?$/.test(file));
  const found = testsOf([...linesOf(changed), ...linesOf(added)], tests);
  process.stdout.write(`${found.length} test files are affected by the changes since ${since}.\n`);
  return found;
}

const linesOf = (output: string | null): string[] => (output ?? '').split('\n').filter((line) => line !== '');

async function git(...args: readonly string[]): Promise<string | null> {
  try {
    const { stdout } = await execute('git', [...args], { cwd: ROOT, maxBuffer: 64 * 1024 * 1024 });
    return stdout;
  } catch {
    return null;
  }
}
