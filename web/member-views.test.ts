// @vitest-environment happy-dom

/** Compares the views of node-1 with each other. The files in `testing/views` list all cells and facts. */

import { beforeAll, describe, expect, it } from 'vitest';
import {
  DAY,
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  failed,
  pollState,
  silent,
  snapshotOf,
} from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { COLUMNS } from './core/url/overview.ts';
import { distinctMember, responsesOf } from './testing/distinct-cluster.ts';
import { type OpenApp, openApp } from './testing/open-app.tsx';
import { type Facts, all, factsOf, one, rowsOf, textOf } from './testing/read-page.ts';

function deadMember(n: number, forMs: number): Member {
  const { vitals, probe, ...rest } = distinctMember(n, forMs);
  const lastKnown = { running: 1, atMs: NOW_MS - forMs };
  return {
    ...rest,
    probe: { ...silent({ forMs }), version: probe.version },
    vitals: {
      ...vitals,
      instances: vitals.instances && { ...vitals.instances, running: 0, unknown: 1, lastKnown },
    },
  };
}

type Scene = {
  name: string;
  snapshot: SnapshotOverrides;
  /** How long the open page receives nothing. */
  silentMs?: number;
  /** The ages of the last known values, in seconds. Null means that there is no value. */
  ages?: { role: number; load: number | null; memory: number; pool: number };
  /** True if node-1 has failed. Its row then has only the age of its oldest figure, which is the pool. */
  hasOneAge?: true;
};

const healthy = [1, 2, 3, 4].map((n) => distinctMember(n));
const STALL_MS = 40 * SECOND;
const stalled = { ...pollState(), ...failed('blocked', STALL_MS) };

const SCENES: Scene[] = [
  { name: 'healthy', snapshot: { members: healthy } },
  {
    name: 'dead-leader',
    snapshot: { members: healthy.with(0, deadMember(1, 4 * SECOND)) },
    ages: { role: 4, load: null, memory: 6, pool: 7 },
    hasOneAge: true,
  },
  {
    name: 'lost-quorum',
    snapshot: {
      members: [1, 2, 3, 4].map((n) => (n === 2 || n === 3 ? deadMember : distinctMember)(n, STALL_MS)),
      parts: { members: failed('blocked', STALL_MS) },
      rings: {
        state: stalled,
        pools: stalled,
        instances: stalled,
        resources: { ...pollState(STALL_MS), everyMs: 60 * SECOND },
      },
    },
    ages: { role: 40, load: 41, memory: 42, pool: 43 },
  },
  // This is too short for the slow polls to expire by themselves.
  {
    name: 'stale-data',
    snapshot: { members: healthy },
    silentMs: 20 * SECOND,
    ages: { role: 20, load: 21, memory: 22, pool: 23 },
  },
];

type Views = Record<string, Facts>;

const section = (label: string): Element => one(`section[aria-label="${label}"]`);
const prefixed = (prefix: string, views: Views): Views =>
  Object.fromEntries(Object.entries(views).map(([name, facts]) => [`${prefix}: ${name}`, facts]));

/** Reads the panels of a member's tab. */
function readPanels(): Views {
  const views: Views = {};
  for (const panel of all('main section.panel, main [aria-label^="USB"], main [aria-label^="PCI"]')) {
    const label = panel.getAttribute('aria-label') ?? '';
    const text = all(':scope > header > h2, :scope > p, :scope > ul, :scope > div > ul', panel)
      .map(textOf)
      .join(' | ');
    views[label] = { text, ...factsOf(panel) };
    for (const table of all('table', panel)) Object.assign(views, prefixed(label, rowsOf(table)));
  }
  return views;
}

/** `responses` has the body for each API path. The stream stays silent, and other requests fail. */
const openWith = (responses: Readonly<Record<string, unknown>>): Promise<OpenApp> =>
  openApp({
    url: '/',
    zone: 'UTC',
    nowMs: NOW_MS,
    screen: { widthPx: 4000, heightPx: 1000 },
    fetch(url) {
      const path = url.replace(/\?.*/, '');
      if (path === '/api/stream') return null;
      const body = responses[path];
      return body
        ? Promise.resolve(Response.json(body))
        : Promise.reject(new TypeError(`no response for ${url}`));
    },
  });

async function readViews(app: OpenApp, silentMs: number): Promise<Views> {
  const views: Views = {};
  const visit = (path: string): Promise<void> => app.visit(`/clusters/prod${path}`);
  const add = (prefix: string, more: Views): Views => Object.assign(views, prefixed(prefix, more));
  await visit(`?columns=${COLUMNS.join(',')}`);
  await app.wait(silentMs);
  add('table', rowsOf(section('Members')));
  views['totals'] = factsOf(section('Totals and trends'));
  await visit('?view=domains&details=cluster');
  const chip = textOf(one('[aria-label="Failure domains"] a'));
  const { Leader: leader = '' } = factsOf(one('[aria-label="Cluster facts"]'));
  await visit('/maintenance');
  views['elsewhere'] = { chip, leader, picker: textOf(section('Members').querySelector('li')) };
  await visit('/instances');
  views['instance list'] = rowsOf(one('main table'))['web-1'] ?? {};
  await visit('/members/node-1');
  views['trends'] = factsOf(section('Trends'));
  views['evidence'] = Object.fromEntries(
    ['LXD status', 'Rollcall’s probe'].map((source) => [
      source,
      textOf(document.querySelector(`[aria-label="${source}"]`)),
    ]),
  );
  add('member', readPanels());
  for (const tab of ['instances', 'storage', 'hardware']) {
    await visit(`/members/node-1/${tab}`);
    if (tab === 'hardware') await app.expandAll();
    add(tab, readPanels());
  }
  return views;
}

describe.each(SCENES)('$name', ({ name, snapshot, silentMs = 0, ages, hasOneAge }) => {
  let views: Views;
  const shown = (view: string, label: string): string | undefined => views[view]?.[label];
  const cell = (column: string): string | undefined => shown('table: node-1', column);
  const usage = (label: string): string | undefined => shown('hardware: Load and memory', label);

  beforeAll(async () => {
    const recording = { ...snapshotOf().recording, firstMs: NOW_MS - DAY };
    const app = await openWith(responsesOf(snapshotOf({ recording, ...snapshot })));
    try {
      views = await readViews(app, silentMs);
    } finally {
      await app.close();
    }
  });

  it("shows every cell of the table and every fact of a member's page", async () => {
    expect(Object.keys(views['table: node-1'] ?? {})).toHaveLength(COLUMNS.length);
    const lines = Object.entries(views).flatMap(([view, facts]) => [
      view,
      ...Object.entries(facts).map(([label, value]) => `  ${label}: ${value}`.trimEnd()),
    ]);
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`testing/views/${name}.txt`);
  });

  it('agrees on the status in the maintenance picker', () => {
    const [status] = cell('Status')?.match(/<\w+> \w+/) ?? [];
    expect(shown('elsewhere', 'picker')).toContain(status);
  });

  it('agrees on the leader', () => {
    const role = ages ? 'was leader' : 'leader';
    const fact = (text: string): string =>
      ages ? `Unknown, last known: ${text} (${ages.role} s ago)` : text;
    expect(cell('Database')).toBe(ages && !hasOneAge ? `${role} ${ages.role} s ago` : role);
    expect(shown('elsewhere', 'chip')).toContain(`node-1 ${role}`);
    expect(shown('elsewhere', 'picker')).toContain(`node-1 ${role}`);
    expect(shown('elsewhere', 'leader')).toBe(fact('node-1'));
    expect(shown('member: Details', 'Database')).toBe(ages ? fact('leader') : 'Yes, leader');
    expect(shown('member: Details', 'Roles')).toBe(fact('database-leader, event-hub'));
  });

  it.each([
    ['load', '11%', () => [cell('Load'), shown('trends', 'Load')]],
    ['memory', '31%', () => [cell('Memory'), shown('trends', 'Memory'), usage('Memory used')]],
    [
      'pool',
      '51%',
      () => [cell('Storage'), shown('trends', 'Fullest pool'), shown('storage: Storage pools', 'text')],
    ],
  ] as const)('agrees on the %s and its age', (reading, share, texts) => {
    const age = ages?.[reading];
    for (const [index, text] of texts().entries()) {
      const isUndated = hasOneAge && index === 0 && reading === 'memory';
      expect(text).toContain(age === null ? '–' : share);
      expect(text?.match(/(\d+) s ago/)?.[1]).toBe(isUndated ? undefined : age?.toString());
      expect(text?.includes('['), `whether "${text}" is dimmed`).toBe(typeof age === 'number');
    }
  });

  it('tells available memory from free memory', () => {
    expect(usage('Memory available')).toContain('138 GiB');
    expect(usage('Memory free')).toMatch(/21(\.0)? GiB/);
    expect(Object.values(views['totals'] ?? {}).join()).not.toContain('free');
  });

  it("agrees on the state of the member's instance", () => {
    const icon = ages ? '<unknown>' : '<online>';
    expect(cell('Instances')).toBe(`${icon} web-1`);
    for (const view of ['instance list', 'member: Instances: web-1', 'instances: Instances: web-1'])
      expect(shown(view, 'Status')).toContain(`${icon} ${ages ? 'Unknown' : 'Running'}`);
  });
});
