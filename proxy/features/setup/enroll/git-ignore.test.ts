import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CONFIG, scene } from '#testing/enrollment.ts';
import { accept } from './accept.ts';
import { enrollActions } from './enroll-actions.ts';
import { enrollMetrics } from './enroll-metrics.ts';
import { renew } from './renew.ts';

const ROOT = join(import.meta.dirname, '../../../..');

it.runIf(existsSync(join(ROOT, '.git')))(
  'git ignores every file that enrollment writes (requires a Git checkout)',
  async () => {
    const { sim, place, enroll, token } = await scene('lxd-5.0', { members: 1 });
    onTestFinished(() => sim.close());
    const spies = [vi.spyOn(place, 'create'), vi.spyOn(place, 'replace'), vi.spyOn(place, 'edit')];
    const request = { name: 'prod', configPath: CONFIG, dataDir: null, nowMs: Date.now(), place, pause };
    const outcomes = [
      await enroll(await token([])),
      await enrollActions({ ...request, token: await token(null) }),
      await enrollMetrics({ ...request, renew: false }),
      await renew({ ...request, token: null }),
      await accept({ ...request, fingerprint: await sim.control.updateCertificate() }),
    ];
    expect(outcomes.filter(({ ok }) => !ok)).toEqual([]);
    const written = new Set(spies.flatMap((spy) => spy.mock.calls.map(([path]) => basename(path))));
    expect([...written].map((name) => name.replace(/-[\da-f]{12}\./, '.')).toSorted()).toEqual([
      'prod-actions.crt',
      'prod-actions.key',
      'prod-cluster.crt',
      'prod-metrics.crt',
      'prod-metrics.key',
      'prod.crt',
      'prod.crt.new',
      'prod.key',
      'prod.key.new',
      'rollcall.yaml',
      'rollcall.yaml.actions.tmp',
      'rollcall.yaml.metrics.tmp',
      'rollcall.yaml.monitoring.tmp',
    ]);
    // A crash can leave the temporary file of an atomic write. The user saves the scriptlet installer.
    const names = [...[...written].flatMap((name) => [name, `${name}.123.tmp`]), 'rollcall-access.sh'];
    const { stdout } = spawnSync('git', ['check-ignore', '--', ...names], { cwd: ROOT, encoding: 'utf8' });
    expect(stdout.trim().split('\n')).toEqual(names);
  },
);
