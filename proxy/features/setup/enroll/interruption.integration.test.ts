import { expect, it, onTestFinished } from 'vitest';
import { CONFIG, at, scene } from '#testing/enrollment.ts';
import { mockAdmin } from '#testing/mock-admin.ts';
import { enrollActions } from './enroll-actions.ts';
import { enrollWithClient } from './enroll-with-client.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { applyUnenroll, planUnenroll } from './unenroll/unenroll.ts';

/** Simulates a kill: fails the write with this number and all later ones. A file that was being created stays empty. */
function killedAt(step: number, place: EnrollFileSystem): EnrollFileSystem {
  let count = 0;
  function check(onKill = (): void => {}): void {
    count += 1;
    if (count === step) onKill();
    if (count >= step) throw new Error('killed');
  }
  return {
    read: (path) => place.read(path),
    list: (directory) => place.list(directory),
    create(path, text) {
      check(() => place.create(path, ''));
      place.create(path, text);
    },
    replace(path, text) {
      check();
      place.replace(path, text);
    },
    edit(path, edits) {
      check();
      return place.edit(path, edits);
    },
    remove(path) {
      check();
      place.remove(path);
    },
  };
}

const pause = async (): Promise<void> => {};
const FILES = ['prod-cluster.crt', 'prod.crt', 'prod.key', 'rollcall.yaml'];

async function setUp() {
  const here = await scene('lxd-5.0', { members: 1 });
  onTestFinished(() => here.sim.close());
  const { place } = here;
  const request = { configPath: CONFIG, dataDir: null, name: 'prod', nowMs: Date.now(), place, pause };
  const files = (): string[] => [...place.files.keys()].map((path) => path.replace(at(''), '')).toSorted();
  return { ...here, request, files };
}

const expectKill = async (run: Promise<{ ok: boolean }>): Promise<void> =>
  expect(await run.catch(() => ({ ok: false }))).toMatchObject({ ok: false });

it.each([2, 4, 5, 6])('finishes with the same token after a kill at write %i', async (step) => {
  const { enroll, token, place, files } = await setUp();
  const [given, options] = [await token([]), { watch: { include: ['*/*'] } }];
  await expectKill(enroll(given, { place: killedAt(step, place), options }));
  expect(await enroll(given, { options })).toMatchObject({ value: { grant: { kind: 'restricted' } } });
  expect(files()).toEqual(FILES);
  expect(place.files.get(CONFIG)?.match(/name:|\*\/\*/g)).toEqual(['name:', '*/*']);
});

it('moves the files if the repeated run uses another name', async () => {
  const { enroll, token, place, files } = await setUp();
  const given = await token([]);
  await expectKill(enroll(given, { place: killedAt(5, place), name: 'typo' }));
  expect(await enroll(given)).toMatchObject({ ok: true });
  expect(files()).toEqual(FILES);
});

it('does not overwrite a key that was replaced after the kill', async () => {
  const { enroll, token, place } = await setUp();
  const given = await token([]);
  await expectKill(enroll(given, { place: killedAt(5, place) }));
  place.replace(at('prod.key'), 'mine');
  expect(await enroll(given)).toMatchObject({ error: { kind: 'settings' } });
  expect(place.files.get(at('prod.key'))).toBe('mine');
});

it.each([2, 6, 9, 10, 12])('finishes with a client after a kill at write %i', async (step) => {
  const here = await setUp();
  const admin = mockAdmin(here);
  await expectKill(enrollWithClient(admin, { ...here.request, place: killedAt(step, here.place) }));
  expect(await enrollWithClient(admin, here.request)).toMatchObject({ value: { metrics: { ok: true } } });
  expect(here.files()).toEqual([...FILES, 'prod-metrics.crt', 'prod-metrics.key'].toSorted());
});

it.each([4, 5])('finishes the actions certificate after a kill at write %i', async (step) => {
  const { enroll, token, place, request, files } = await setUp();
  await enroll(await token([]));
  const actions = { ...request, token: await token(null) };
  await expectKill(enrollActions({ ...actions, place: killedAt(step, place) }));
  expect(await enrollActions(actions)).toMatchObject({ value: { mayMaintain: true } });
  expect(files()).toEqual([...FILES, 'prod-actions.crt', 'prod-actions.key'].toSorted());
});

it('unenroll waits for the edited configuration before it revokes, and can be repeated', async () => {
  const here = await setUp();
  await here.enroll(await here.token([]));
  await here.token([]);
  const admin = mockAdmin(here);
  const atReload: unknown[] = [];
  async function unenroll(): Promise<{ ok: boolean }> {
    const plan = await planUnenroll(admin, here.request);
    if (!plan.ok) throw new Error(plan.error.what);
    return applyUnenroll(admin, here.request, plan.value, async () => {
      atReload.push([here.place.files.get(CONFIG)?.includes('prod'), admin.writes.length]);
    });
  }
  admin.fails = ({ method }) => method === 'DELETE';
  expect(await unenroll()).toMatchObject({ ok: false });
  admin.fails = () => false;
  expect(await unenroll()).toMatchObject({ ok: true });
  expect(atReload).toEqual([
    [false, 0],
    [false, 0],
  ]);
  expect(admin.writes).toHaveLength(1);
  expect(here.files()).toEqual(['rollcall.yaml']);
});
