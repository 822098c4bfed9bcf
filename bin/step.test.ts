import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const SCRIPT = `import { step } from ${JSON.stringify(new URL('step.mjs', import.meta.url).href)};
  await step('installing', (run) => run(process.execPath, ['--eval', 'eval(process.env.PROGRAM)'], {}));
  console.log('continued');`;

function runStep(PROGRAM: string) {
  const options = { env: { PROGRAM }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--input-type=module', '-e', SCRIPT],
    options,
  );
  return { status, stdout, stderr };
}

it('hides the output of a program that succeeds', () => {
  expect(runStep('console.log("noise"); console.error("noise")')).toEqual({
    status: 0,
    stdout: 'continued\n',
    stderr: expect.stringMatching(/^rollcall: installing \.\.\. [\d.]+ s\n$/),
  });
});

it.each([
  ['the disk is full', 'console.error("npm error code ENOSPC"); process.exit(1)'],
  ['it was interrupted', 'process.kill(process.ppid, "SIGTERM"); setInterval(() => {}, 1000)'],
])('ends with one error if %s', (cause, program) => {
  expect(runStep(program)).toEqual({
    status: 1,
    stdout: '',
    stderr: expect.stringMatching(
      `^rollcall: installing ... failed\nrollcall: installing failed: ${cause}; .*\n$`,
    ),
  });
});

it('shows the whole output if the cause is unknown', () => {
  const { status, stderr } = runStep(
    'console.log("first clue"); console.error("second clue"); process.exit(3)',
  );
  expect(status).toBe(1);
  expect(stderr).toContain('first clue');
  expect(stderr).toContain('second clue');
});
