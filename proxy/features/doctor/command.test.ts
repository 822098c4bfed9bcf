import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Output } from '#core/cli/output.ts';
import { startSim } from '#sim/sim.ts';
import { doctorCommand, reportAsText } from './command.ts';
import { CHECKS, type Finding, reporterFor } from './finding.ts';
import { configureCluster, createInstallation } from './testing/installation.ts';

const here = reporterFor('prod https://10.0.0.1:8443', 'prod');
const there = reporterFor('prod node-2 https://10.0.0.2:8443', 'prod');

const asText = (findings: Finding[]): string =>
  reportAsText({ atMs: 0, tookMs: 1234, worst: 'ok', findings });

test('the table has one row of passed checks per subject, and remedies below findings', () => {
  expect(
    asText([
      here.ok('tcp', 'connects'),
      here.ok('tls', 'TLS'),
      there.ok('tcp', 'connects'),
      there.problem('tls', 'TLS failed', 'look at it'),
      here.note('extensions', 'without warnings', null),
    ]),
  ).toBe(`finding  check       subject                            details
ok       tcp tls     prod https://10.0.0.1:8443         connects; TLS
ok       tcp         prod node-2 https://10.0.0.2:8443  connects
problem  tls         prod node-2 https://10.0.0.2:8443  TLS failed
         → look at it
note     extensions  prod https://10.0.0.1:8443         without warnings

1 problem, 1 note (in 1.2 s)
`);
  expect(asText([here.ok('tcp', 'connects')])).toContain('\nNo problems found (in 1.2 s)\n');
});

test('server text cannot break the table or inject terminal escapes', () => {
  const text = asText([here.problem('trust', '\u001b[2Jno\r\nok  all is\u202e well\u009b', 'look')]);
  expect(text).not.toMatch(/[^\P{Cc}\n]|\p{Cf}/u);
  expect(text.split('\n')).toHaveLength(6);
  expect(asText([here.problem('trust', 'long '.repeat(10_000), 'look')]).length).toBeLessThan(2000);
});

async function run(
  fault: (sim: Awaited<ReturnType<typeof startSim>>) => Promise<void>,
  json: boolean,
): Promise<Output> {
  const ward = await createInstallation();
  onTestFinished(() => ward.dispose());
  const sim = await startSim({ members: 2, instances: 0, version: 'lxd-5.21' });
  onTestFinished(() => sim.close());
  await fault(sim);
  await configureCluster(ward, sim);
  return doctorCommand({
    given: { values: {}, switches: new Set(json ? (['json'] as const) : []), operand: null },
    cwd: ward.dir,
    settings: ward.settings(),
    pid: 4711,
    now: Date.now,
    lookup: async () => [],
  });
}

test('a problem exits with 2, and its JSON has the documented shape', async () => {
  const { exitCode, stdout, stderr } = await run(({ control }) => control.kill('node-2'), true);
  expect([exitCode, stderr]).toEqual([2, '']);
  const report: unknown = JSON.parse(stdout);
  expect(report).toMatchObject({ atMs: expect.any(Number), tookMs: expect.any(Number), worst: 'problem' });
  expect(report).toHaveProperty('findings');
  expect(JSON.stringify(report)).not.toContain('PRIVATE KEY');
});

test('a warning exits with 1 and prints a table', async () => {
  const { exitCode, stdout } = await run(({ control }) => control.setClock('node-2', 60), false);
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^finding +check +subject +details\n/);
  expect(stdout).toMatch(/^warning +clock +prod https/m);
});

test('docs/troubleshooting.md has every check and every part of the JSON', async () => {
  const document = await readFile(join(import.meta.dirname, '../../../docs/troubleshooting.md'), 'utf8');
  for (const check of CHECKS) expect(document).toContain(`| \`${check}\` |`);
  for (const key of Object.keys(here.ok('tcp', ''))) expect(document).toContain(`\`${key}\``);
  for (const key of ['atMs', 'tookMs', 'worst', 'findings']) expect(document).toContain(`\`${key}\``);
});
