import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';

const FOLLOW_NPM = pathToFileURL(join(import.meta.dirname, '../../bin/follow-npm.mjs')).href;

const PROGRAM = `import(${JSON.stringify(FOLLOW_NPM)}).then(() => console.log('up')); setInterval(() => {}, 1e6);`;

/**
 * Imitates npm: it runs the program in a shell, which stays alive on some systems, and forwards signals only
 * to that shell.
 */
const NPM = `
  process.title = 'npm start';
  const shell = require('node:child_process').spawn('sh', ['-c', '"$NODE" -e "$PROGRAM"; true'], { stdio: 'inherit' });
  process.on('SIGTERM', () => shell.kill('SIGTERM'));
  shell.on('exit', () => process.exit());`;

it.skipIf(process.platform !== 'linux').each(['SIGTERM', 'SIGKILL'] as const)(
  'Rollcall ends when the npm that started it gets %s (requires Linux)',
  async (signal) => {
    const npm = spawn(process.execPath, ['-e', NPM], {
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...process.env, NODE: process.execPath, PROGRAM },
    });
    const [output] = await once(npm.stdout, 'data');
    expect(String(output)).toBe('up\n');
    npm.kill(signal);
    // The close event fires only after every process that inherited stdout has exited.
    await once(npm, 'close');
  },
);
