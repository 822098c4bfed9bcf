import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Config } from '#core/config/config.ts';
import { fileWith, parse } from '#core/config/testing/settings.ts';
import { err, ok } from '#core/util/result.ts';
import { CONFIG, scene } from '#testing/enrollment.ts';
import { createBrowserEnrollment } from './browser-enrollment.ts';

/** Starts without a configuration file. `after` is the file's content after enrollment. */
async function begin({
  after = fileWith(),
  claimed = null as string | null,
  refused = false,
  endsDemo = true,
} = {}) {
  const served: Config[] = [];
  const { sim, token, enroll } = await scene('lxd-5.0');
  const enrolling = createBrowserEnrollment({
    configFile: '/etc/rollcall/rollcall.yaml',
    endsDemo,
    enroll: async (draft) =>
      refused ? err({ kind: 'server', what: 'no', remedy: 'ask again' }) : enroll(draft.token),
    readSettings: () => parse(after),
    configured: () => [],
    successor(read) {
      if (!read.ok) return err("the settings can't be used");
      return claimed === null ? ok(read.config) : err(claimed);
    },
    serveNext: (next) => void served.push(next),
  });
  try {
    const outcome = await enrolling.enroll({ token: await token([]), name: 'prod' });
    const early = served.length;
    enrolling.apply();
    return { outcome, early, served };
  } finally {
    await sim.close();
  }
}

describe('enrollment in a running process', () => {
  it('serves the new cluster only after activation', async () => {
    const { outcome, early, served } = await begin();
    expect(outcome).toMatchObject({ ok: true, value: { name: 'prod', restart: null } });
    expect(early).toBe(0);
    expect(served).toMatchObject([{ clusters: [{ name: 'prod' }] }]);
  });

  it.each([
    ['the configuration is invalid', { after: 'clusters: 7\n' }, /^The settings can't be used\.$/],
    ['another process has locked the data', { claimed: 'that is in use' }, /^That is in use\.$/],
  ])('keeps the demo and reports the reason when %s', async (_, world, why) => {
    const { outcome, served } = await begin(world);
    expect(outcome).toMatchObject({ ok: true, value: { restart: expect.stringMatching(why) } });
    expect(served).toEqual([]);
  });

  it('does not replace a configuration that is already being served', async () => {
    const { outcome, served } = await begin({ endsDemo: false });
    expect(outcome).toMatchObject({ ok: true, value: { name: 'prod', restart: null } });
    expect(served).toEqual([]);
  });

  it('changes nothing if it is rejected', async () => {
    const { outcome, served } = await begin({ refused: true });
    expect(outcome.ok).toBe(false);
    expect(served).toEqual([]);
  });
});

describe('errors in the browser', () => {
  async function withForm() {
    const here = await scene('lxd-5.21', { members: 1 });
    onTestFinished(() => here.sim.close());
    const read = parse(fileWith());
    const configured = read.ok ? [...read.config.clusters] : [];
    const form = createBrowserEnrollment({
      configFile: CONFIG,
      endsDemo: false,
      enroll: ({ token, name }) => here.enroll(token, { name }),
      readSettings: () => read,
      configured: () => configured,
      successor: () => err('not needed'),
      serveNext() {},
    });
    return { here, form, configured };
  }

  it('names the configured cluster that a token belongs to, and leaves the token unused', async () => {
    const { here, form, configured } = await withForm();
    const draft = { token: await here.token([]), name: 'again' };
    const { serverFingerprint } = here.sim;
    configured.push(...configured.map((each) => ({ ...each, name: 'Büro', serverFingerprint })));
    expect(await form.enroll(draft)).toMatchObject({
      error: { kind: 'settings', what: expect.stringContaining('"Büro"') },
    });
    configured.pop();
    expect(await form.enroll(draft)).toMatchObject({ ok: true });
  });

  it.each([
    ['an invalid name', '???', {}],
    ['a name that is taken', 'lab', { [CONFIG]: 'clusters: [{ name: lab }]' }],
    ['the name of a renamed cluster', 'Lab EU', { [CONFIG]: 'clusters: [{ id: lab, name: Lab EU }]' }],
    ['a file in the way', 'lab', { [join(dirname(CONFIG), 'lab.key')]: 'mine' }],
    [
      'several files in the way',
      'lab',
      { [join(dirname(CONFIG), 'lab.key')]: 'mine', [join(dirname(CONFIG), 'lab.crt')]: 'mine' },
    ],
  ])('mentions no flag for %s', async (_, name, files) => {
    const { here, form } = await withForm();
    for (const [path, text] of Object.entries(files)) here.place.create(path, text);
    expect(await form.enroll({ token: await here.token([]), name })).toMatchObject({
      error: { what: expect.not.stringContaining('--'), remedy: expect.not.stringContaining('--') },
    });
  });
});
