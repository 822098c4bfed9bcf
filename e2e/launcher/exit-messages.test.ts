import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const BIN = join(import.meta.dirname, '../../bin');

/** Runs a program under the launcher, and returns the launcher's exit code and stderr. */
async function supervised(node: string, program: string): Promise<{ code: unknown; stderr: string }> {
  const launcher = `
    const { startNode, superviseAll } = await import(${JSON.stringify(join(BIN, 'child.mjs'))});
    const { report } = await import(${JSON.stringify(join(BIN, 'progress.mjs'))});
    const child = startNode(${JSON.stringify(node)}, ['-e', ${JSON.stringify(program)}], { cwd: '/', env: process.env });
    process.exitCode = await superviseAll([child]).catch(report);`;
  const run = spawn(process.execPath, ['--input-type=module', '-e', launcher], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  run.stderr.on('data', (chunk) => (stderr += String(chunk)));
  const [code] = await once(run, 'close');
  return { code, stderr };
}

it('reports a program that fails to start', async () => {
  expect(await supervised('/nowhere/node', '')).toEqual({
    code: 1,
    stderr:
      'rollcall: /nowhere/node cannot be started (ENOENT); check that it exists and is executable, and that the machine has free memory\n',
  });
});

it.skipIf(process.platform === 'win32')(
  'reports the signal that killed a program (not on Windows)',
  async () => {
    expect(await supervised(process.execPath, 'process.kill(process.pid, "SIGKILL")')).toEqual({
      code: 137,
      stderr: 'rollcall: killed by SIGKILL: the system may have run out of memory\n',
    });
  },
);
