import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { attemptTimeoutWithin } from './connection-attempts.ts';

it('lets every command wait 2 s for an address before it tries the next', async () => {
  const report = `import net from 'node:net';
    process.on('exit', () => console.error('timeout', net.getDefaultAutoSelectFamilyAttemptTimeout()));`;
  const { stderr } = await promisify(execFile)(process.execPath, [
    `--import=data:text/javascript,${encodeURIComponent(report)}`,
    `${import.meta.dirname}/../../main.ts`,
    '--version',
  ]);
  expect(stderr).toContain('timeout 2000');
});

it('leaves time for a second address within a short timeout', () => {
  expect([1500, 10_000].map(attemptTimeoutWithin)).toEqual([750, 2000]);
});
