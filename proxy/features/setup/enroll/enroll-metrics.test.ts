// Uses the simulator. e2e/system/read-only-access.system.ts trusts the certificate on real servers.

import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { CONFIG, type Scene, at, scene } from '#testing/enrollment.ts';
import { enrollMetrics } from './enroll-metrics.ts';
import { prepareScriptlet } from './scriptlet.ts';

let here: Scene;
beforeEach(async () => {
  here = await scene('lxd-5.0');
  const outcome = await here.enroll(await here.token([]));
  if (!outcome.ok) throw new Error(outcome.error.what);
});
afterEach(() => here.sim.close());

const request = () => ({
  name: 'prod',
  configPath: CONFIG,
  dataDir: null,
  nowMs: Date.now(),
  place: here.place,
});
const enroll = (renew = false) => enrollMetrics({ ...request(), renew });
const fileText = (name: string) => here.place.files.get(at(name)) ?? '';

it('creates a certificate and adds it to the configuration', async () => {
  const [before] = parse(fileText('rollcall.yaml')).clusters;
  const outcome = await enroll();
  expect(outcome).toMatchObject({ value: { certPem: fileText('prod-metrics.crt'), isTrusted: false } });
  expect(JSON.stringify(outcome)).not.toContain('PRIVATE KEY');
  expect(parse(fileText('rollcall.yaml')).clusters).toEqual([
    { ...before, metrics: { clientCert: 'prod-metrics.crt', clientKey: 'prod-metrics.key' } },
  ]);
});

it('keeps an existing certificate and reports whether it is trusted', async () => {
  await enroll();
  const key = fileText('prod-metrics.key');
  expect(await enroll()).toMatchObject({ value: { isTrusted: false, written: [] } });
  expect(fileText('prod-metrics.key')).toBe(key);
  here.place.replace(at('prod-metrics.crt'), here.sim.metrics.certPem);
  here.place.replace(at('prod-metrics.key'), here.sim.metrics.keyPem);
  expect(await enroll()).toMatchObject({ value: { isTrusted: true } });
});

it('replaces only the metrics certificate on renewal', async () => {
  await enroll();
  const [metricsKey, clientKey] = [fileText('prod-metrics.key'), fileText('prod.key')];
  expect((await enroll(true)).ok).toBe(true);
  expect(fileText('prod-metrics.key')).not.toBe(metricsKey);
  expect(fileText('prod.key')).toBe(clientKey);
});

it('does not overwrite a file that the configuration does not list', async () => {
  here.place.create(at('prod-metrics.crt'), 'other');
  const before = new Map(here.place.files);
  expect(await enroll()).toMatchObject({ ok: false, error: { kind: 'settings' } });
  expect(here.place.files).toEqual(before);
});

it('is suggested when a scriptlet is requested for LXD 5.0', async () => {
  expect(await prepareScriptlet(request())).toMatchObject({
    error: { remedy: expect.stringContaining('enroll --metrics --name prod') },
  });
});
