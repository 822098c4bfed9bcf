import { describe, expect, it } from 'vitest';
import type { Config } from '#core/config/config.ts';
import { fileWith, parse } from '#core/config/testing/settings.ts';
import { err, ok } from '#core/util/result.ts';
import { scene } from '#testing/enrollment.ts';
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
