import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import type { IssuedToken } from '#core/auth/tokens.ts';
import type { AccessConfig } from '#core/config/config.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import type { Requester } from '../actions/stored-run.ts';
import { type ConsentDeps, describeAbsence, describeLostRole, withConsent } from './consent.ts';
import { createRevisionMarks } from './revision-marks.ts';
import { newRun } from './run.ts';

const ana = (by: Requester['by']): Requester => ({ name: 'ana', by, address: '::1' });
const RUN = newRun('prod', { id: 'run', members: ['a'], waitFor: 'reboot' }, ana('account'), 100);
const ACCOUNT = { name: 'ana', password: '', role: 'operator' } as const;
const HEADER = {
  name: 'x-user',
  groups: 'x-groups',
  from: [],
  operators: [],
  operatorGroups: ['ops'],
  viewers: [],
  viewerGroups: [],
  everyone: false,
};
const TOKEN: IssuedToken = {
  id: 't',
  name: 'ana',
  role: 'operator',
  clusters: 'all',
  madeAtMs: 0,
  madeBy: null,
  expiresAtMs: null,
  revokedAtMs: null,
  firstUsedAtMs: null,
  lastSeenAtMs: null,
};

const depsWith = (access: Partial<AccessConfig>, token: Partial<IssuedToken> = {}): ConsentDeps => ({
  config: {
    access: {
      sessions: { idleMs: 1, longestMs: 1 },
      accounts: [ACCOUNT],
      oidc: null,
      header: HEADER,
      ...access,
    },
  },
  tokens: { list: () => [{ ...TOKEN, ...token }] },
  reloadProblem: () => null,
  now: () => 100,
});

it.each([
  ['account', 'is removed', depsWith({ accounts: [] })],
  ['account', 'becomes a viewer', depsWith({ accounts: [{ ...ACCOUNT, role: 'viewer' }] })],
  ['account', 'loses the cluster', depsWith({ accounts: [{ ...ACCOUNT, clusters: ['lab'] }] })],
  [
    'account',
    'may be locked',
    { ...depsWith({}), reloadProblem: () => ({ atMs: 101, suspendedAccounts: 1 }) },
  ],
  ['token', 'is revoked', depsWith({}, { revokedAtMs: 100 })],
  ['token', 'is suspended', depsWith({}, { isSuspended: true })],
  ['token', 'expires', depsWith({}, { expiresAtMs: 100 })],
  ['token', 'is replaced', depsWith({}, { madeAtMs: 101 })],
  ['header', 'rules change', depsWith({ header: { ...HEADER, operatorGroups: [] } })],
] as const)('consent ends when the %s %s', (by, _change, after) => {
  const run = withConsent(RUN, ana(by), depsWith({}));
  expect(describeLostRole(run, false, depsWith({}))).toBeNull();
  expect(describeLostRole(run, false, after)).toContain('ana');
});

it('anonymous consent ends when login is turned on', () => {
  expect(describeLostRole({ ...RUN, requester: ana('open') }, true, depsWith({}))).toContain('login');
});

it.each([100, null])('consent outlasts a reboot but not a long absence (drivenAtMs: %s)', (drivenAtMs) => {
  const latest = { run: { ...RUN, drivenAtMs }, revision: 100 };
  expect(describeAbsence(latest, 20 * MINUTE_MS)).toBeNull();
  expect(describeAbsence(latest, 100 + 9 * DAY_MS)).toMatch(/9\sd/);
});

async function marksInScratch() {
  const scratch = await makeScratch();
  onTestFinished(() => scratch.dispose());
  const open = (name: string) =>
    createRevisionMarks({
      config: { dataDir: scratch.path(name) },
      storeLocation: 'rollcall.db',
      log: { warn: () => {} },
    });
  return { scratch, open };
}

it('distinguishes a restart from an older or moved store and a copied data directory', async () => {
  const { scratch, open } = await marksInScratch();
  const stored = { run: RUN, revision: 5 };
  open('data').note('prod', stored);
  expect(open('data').isRestored('prod', stored)).toBe(false);
  expect(open('data').isRestored('prod', { ...stored, revision: 4 })).toBe(true);
  expect(open('empty').isRestored('prod', stored)).toBe(true);
  expect(open('empty').isRestored('prod', { ...stored, run: { ...RUN, drivenAtMs: null } })).toBe(false);
  // File times advance in steps of a few milliseconds.
  await expect
    .poll(() => {
      cpSync(scratch.path('data'), scratch.path('copy'), { recursive: true, preserveTimestamps: true });
      return open('copy').isRestored('prod', stored);
    })
    .toBe(true);

  open('data').note('prod', stored, true);
  cpSync(scratch.path('data'), scratch.path('migrated'), { recursive: true });
  expect(open('migrated').isRestored('prod', stored)).toBe(false);
  expect(open('migrated').isRestored('prod', { ...stored, revision: 4 })).toBe(true);
});

it.each([1, 2])('keeps mark %i if the write of the next one is interrupted', async (last) => {
  const { scratch, open } = await marksInScratch();
  for (let revision = 1; revision <= last; revision++) open('data').note('prod', { run: RUN, revision });
  // This makes the write fail between the stamp and the mark.
  mkdirSync(scratch.path(`data/maintenance/prod.revision.${process.pid}.tmp`));
  open('data').note('prod', { run: RUN, revision: last + 1 });
  expect(open('data').isRestored('prod', { run: RUN, revision: last })).toBe(false);
  expect(open('data').isRestored('prod', { run: RUN, revision: last - 1 })).toBe(true);
});

it('detects an older mark that is restored in place', async () => {
  const { scratch, open } = await marksInScratch();
  const [file, stored] = [scratch.path('data/maintenance/prod.revision'), { run: RUN, revision: 5 }];
  open('data').note('prod', stored);
  const backup = readFileSync(file);
  // File times advance in steps of a few milliseconds.
  await expect
    .poll(() => {
      open('data').note('prod', { ...stored, revision: 6 });
      writeFileSync(file, backup);
      return open('data').isRestored('prod', stored);
    })
    .toBe(true);
});
