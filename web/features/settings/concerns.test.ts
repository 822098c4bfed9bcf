import { describe, expect, it } from 'vitest';
import { LOG_IN, clusterSettings, settingsAnswer } from '~domain/testing/settings.ts';
import { DAY, NOW_MS } from '~domain/testing/snapshots.ts';
import type { SettingsResponse } from '~wire/settings.ts';
import { concernsOf } from './concerns.ts';

const grant = { kind: 'unrestricted' as const, projects: [], groups: [] };
const of = (differs: Partial<SettingsResponse>) =>
  concernsOf(settingsAnswer(differs)).map(({ text }) => text);
const access = settingsAnswer().access;

it('accepts an unrestricted certificate if allowWriteAccess is set', () => {
  const clusters = [clusterSettings({ grant, allowWriteAccess: true })];
  expect(concernsOf(settingsAnswer({ clusters }))).toEqual([]);
});

it('reports an expired metrics certificate', () => {
  const clusters = [clusterSettings({ metricsNotAfterMs: 1 })];
  expect(concernsOf(settingsAnswer({ clusters }))).toMatchObject([
    { text: expect.stringContaining('expired') },
  ]);
});

it('reports an actions certificate that has expired or whose rights are unreadable', () => {
  const rights = { state: 'unreadable', checkedAtMs: NOW_MS, reason: 'not trusted' } as const;
  const actions = { fingerprint: 'ab', notAfterMs: 1, withoutLogIn: false, rights };
  expect(of({ clusters: [clusterSettings({ actions })] })).toEqual([
    'A certificate has expired or expires within 30 days: prod.',
    'The rights of the actions certificate could not be read: prod.',
  ]);
});

it('assigns each problem to its section', () => {
  const record = { ...settingsAnswer().record, file: null };
  const settings = settingsAnswer({
    clusters: [clusterSettings({ grant })],
    access: { ...access, loopback: false },
    record,
  });
  expect(concernsOf(settings).map(({ section }) => section)).toEqual(['clusters', 'access', 'storage']);
});

describe('concernsOf', () => {
  it('reports nothing for the recommended settings', () => {
    expect(of({})).toEqual([]);
    expect(of({ access: { ...access, loopback: false, logIn: LOG_IN, publicUrl: 'https://a' } })).toEqual([]);
  });

  it('reports unrestricted certificates, and shortens a long list of clusters', () => {
    const clusters = Array.from({ length: 60 }, (_, at) => clusterSettings({ name: `c-${at}`, grant }));
    expect(of({ clusters })).toEqual([
      "Rollcall's certificate is unrestricted: c-0, c-1, c-2 and 57 others.",
    ]);
  });

  it('reports unknown certificate permissions', () => {
    expect(concernsOf(settingsAnswer({ clusters: [clusterSettings({ grant: null })] }))).toEqual([
      {
        shape: 'unknown',
        text: "The permissions of Rollcall's certificate are unknown: prod.",
        section: 'clusters',
        clusters: ['prod'],
      },
    ]);
  });

  it.each(['clientNotAfterMs', 'serverNotAfterMs'])('reports an expiring certificate: %s', (field) => {
    expect(of({ clusters: [clusterSettings({ [field]: NOW_MS + 5 * DAY })] })).toEqual([
      'A certificate has expired or expires within 30 days: prod.',
    ]);
  });

  it('reports remote access without login or TLS, and an expiring HTTPS certificate', () => {
    expect(of({ access: { ...access, loopback: false } })).toEqual([
      'Other machines can access Rollcall without logging in.',
    ]);
    expect(of({ access: { ...access, loopback: false, logIn: LOG_IN } })).toEqual([
      'Other machines can reach Rollcall over plain HTTP, so passwords can be intercepted.',
    ]);
    const tls = { fingerprint: 'ab', notAfterMs: NOW_MS + 3 * DAY, names: [] };
    expect(of({ access: { ...access, loopback: false, logIn: LOG_IN, tls } })).toEqual([
      "Rollcall's HTTPS certificate expires in 3 d.",
    ]);
  });

  it('reports that history is not being recorded', () => {
    const recording = {
      state: 'failing' as const,
      sinceMs: NOW_MS,
      reason: 'the disk is full',
      firstMs: null,
    };
    expect(of({ clusters: [clusterSettings({ recording })] })).toEqual([
      'History is not being recorded: prod.',
    ]);
  });

  it('reports nothing for a demo cluster', () => {
    const record = { ...settingsAnswer().record, store: 'memory' as const, file: null };
    expect(of({ clusters: [clusterSettings({ from: 'demo', grant: null })], record })).toEqual([]);
  });
});

it.each([
  [0.79, []],
  [0.85, [expect.stringContaining('85% of history.maxSize')]],
])('warns only near the size limit: a share of %d', (share, expected) => {
  const { record } = settingsAnswer();
  expect(of({ record: { ...record, usedBytes: Math.ceil(share * record.retention.maxBytes) } })).toEqual(
    expected,
  );
});
