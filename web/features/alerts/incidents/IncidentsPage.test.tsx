import { QueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { describe, expect, it } from 'vitest';
import { MINUTE, NOW_MS } from '~domain/testing/snapshots.ts';
import type { AlertsResponse, ChannelState, Silence } from '~wire/alerts.ts';
import type { IncidentSummary, ListedIncident } from '~wire/incident.ts';
import { alertsQuery } from '#web/core/api/alerts.ts';
import { incidentsQuery } from '#web/core/api/incidents.ts';
import { renderHtml } from '#web/testing/render-component.tsx';
import { SilenceNote } from '../components/SilenceNote.tsx';
import { IncidentsPage } from './IncidentsPage.tsx';

const OPEN: IncidentSummary = {
  id: 'a1',
  cluster: 'prod',
  title: 'Quorum is lost',
  severity: 'critical',
  currentSeverity: 'degraded',
  startedAtMs: NOW_MS - 5 * MINUTE,
  endedAtMs: null,
  acknowledgment: null,
};
const ACKNOWLEDGED = {
  ...OPEN,
  acknowledgment: { atMs: NOW_MS - MINUTE, by: 'ana', comment: 'new <b>disk' },
};
const SILENCE: Silence = {
  id: 's1',
  cluster: 'prod',
  member: 'node-2',
  fromMs: NOW_MS - MINUTE,
  toMs: NOW_MS + MINUTE,
  why: 'new disk',
  by: 'ana',
};
const CHANNEL: ChannelState = { name: 'ops', type: 'slack', waiting: 0, problem: null };

type Scene = Partial<AlertsResponse> & {
  role?: 'operator' | 'viewer';
  isLimited?: boolean;
  connection?: 'live' | 'lost';
  /** Null while the list loads. */
  open?: ListedIncident[] | null;
  /** An error if the store is down. */
  resolved?: ListedIncident[] | Error;
  next?: string;
  total?: number;
};

function render(scene: Scene, node: ReactNode = <IncidentsPage />): string {
  const { open = [], resolved = [], next = null, total = 0, channels = [], silences = [] } = scene;
  const client = new QueryClient({ defaultOptions: { queries: { retryOnMount: false } } });
  client.setQueryData(alertsQuery().queryKey, { alerts: [], channels, silences });
  const all = { q: null, cluster: null, severity: null, fromMs: null, toMs: null };
  const keyOf = (state: 'open' | 'resolved') => incidentsQuery({ ...all, state }).queryKey;
  if (open !== null)
    client.setQueryData(keyOf('open'), { pages: [{ items: open, next: null }], pageParams: [null] });
  if (resolved instanceof Error)
    client
      .getQueryCache()
      .build(client, { queryKey: keyOf('resolved') })
      .setState({ status: 'error', error: resolved });
  else
    client.setQueryData(keyOf('resolved'), { pages: [{ items: resolved, next, total }], pageParams: [null] });
  return renderHtml(node, { ...scene, client, url: '/incidents#channels' });
}

const textOf = (scene: Scene, node?: ReactNode): string => render(scene, node).replaceAll(/<[^>]+>/g, '');

describe('the incident list', () => {
  it('shows the current severity and mentions the highest', () => {
    expect(textOf({ open: [OPEN] })).toContain(
      'Open: Quorum is lost · Degraded · was Critical03:07:07 UTC5 min so farUnknownAcknowledge',
    );
  });

  it('replaces the button with the acknowledgment, whose comment stays text', () => {
    expect(textOf({ open: [ACKNOWLEDGED] })).toContain(
      'Acknowledged by ana at 03:11:07 UTC: new &lt;b&gt;disk',
    );
  });

  it('lists the most severe open incident first', () => {
    const critical: IncidentSummary = {
      ...OPEN,
      id: 'a2',
      title: 'Ceph is full',
      currentSeverity: 'critical',
    };
    expect(textOf({ open: [OPEN, critical] })).toMatch(/Ceph is full.*Quorum is lost/);
  });

  it('states the cause, the instances and the handling of a resolved incident', () => {
    const row = { cause: 'h3 failed', down: ['a', 'b', 'c'], downCount: 5, otherInstances: '', action: null };
    const resolved = {
      ...OPEN,
      severity: 'degraded',
      currentSeverity: null,
      endedAtMs: NOW_MS,
      row,
    } as const;
    expect(textOf({ resolved: [resolved] })).toMatch(
      /No incident is open1 was resolved.*h3 failed03:07:07 UTC5 mina, b, c \+2$/,
    );
  });

  it.each([
    [2, /a, b$/],
    [3, /a, b \+1$/],
  ])('accounts for all of %i instances that were down', (downCount, text) => {
    const row = { cause: 'h3 failed', down: ['a', 'b'], downCount, otherInstances: '', action: null };
    expect(textOf({ resolved: [{ ...OPEN, currentSeverity: null, endedAtMs: NOW_MS, row }] })).toMatch(text);
  });

  it('shows the open incidents as current while the store is down', () => {
    expect(textOf({ open: [OPEN], resolved: new Error('The store is down.') })).toMatch(
      /1 incident is open.*Quorum is lost.*so far.*Resolved incidents failed to load: The store is down/,
    );
  });

  it('does not call the history empty while the store is down', () => {
    expect(textOf({ resolved: new Error('The store is down.') })).not.toContain('No incidents');
  });

  it('counts the resolved incidents that are not loaded yet', () => {
    const resolved = [{ ...OPEN, id: 'a2', endedAtMs: NOW_MS, currentSeverity: null }];
    expect(textOf({ open: [OPEN], resolved, next: 'more', total: 402 })).toContain(
      '1 incident is open402 more were resolved',
    );
  });

  it('lists an incident once if it was resolved between the two responses', () => {
    const text = textOf({ open: [OPEN], resolved: [{ ...OPEN, endedAtMs: NOW_MS, currentSeverity: null }] });
    expect(text).toContain('No incident is open1 was resolved');
  });

  it('does not show the empty state while loading', () => {
    expect(textOf({ open: null })).toContain('Loading…');
    expect(textOf({ open: null })).not.toContain('No incident');
  });

  it('offers the next page only if there is one', () => {
    expect(textOf({ open: [OPEN], next: 'cursor' })).toContain('Show older incidents');
    expect(textOf({ open: [OPEN] })).not.toContain('Show older incidents');
  });

  it('marks the list as stale when Rollcall is unreachable', () => {
    expect(textOf({ connection: 'lost' })).toMatch(/Stale data.*No incidents at that time/);
    expect(textOf({ connection: 'lost' })).not.toContain('No incident is open');
    expect(render({ open: [OPEN], connection: 'lost' })).not.toContain('tone-attention');
  });

  it('shows a viewer why controls and panels are unavailable', () => {
    const scene: Scene = { open: [OPEN], role: 'viewer' };
    expect(render(scene).match(/aria-disabled="true"/g)).toHaveLength(3);
    expect(textOf(scene)).toMatch(/Only operators can see silences.*Only operators can acknowledge/);
  });
});

describe('channels', () => {
  const lastError = { atMs: NOW_MS - MINUTE, message: 'connection refused' };

  it.each<[string, Partial<ChannelState>]>([
    ['Untested', {}],
    ['Working', { lastDeliveredAtMs: NOW_MS, lastError }],
    ['Failing', { lastDeliveredAtMs: NOW_MS - 2 * MINUTE, lastError }],
    ['Failing', { problem: 'connection refused', waiting: 2 }],
  ])('show %s for %j', (label, state) => {
    expect(textOf({ channels: [{ ...CHANNEL, ...state }] })).toContain(`ops slack${label}`);
  });

  it('are not called missing if the operator cannot see all of them', () => {
    expect(textOf({})).toContain('No channels are configured');
    expect(textOf({ isLimited: true })).toContain('Channels that also serve other clusters are hidden');
  });

  it('show the destination, the queue and the last error', () => {
    expect(
      textOf({ channels: [{ ...CHANNEL, destination: 'chat.example', waiting: 2, lastError }] }),
    ).toContain(
      'Destinationchat.exampleLast deliveryNoneQueue2 messagesLast error03:11:07 UTC: connection refused',
    );
  });
});

describe('silences', () => {
  const db = { project: 'default', name: 'db-1' };
  const memberNote = <SilenceNote cluster="prod" member="node-2" />;
  const instanceNote = <SilenceNote cluster="prod" member="node-2" instance={db} />;

  it.each<[Partial<Silence>, string]>([
    [{}, 'until 03:13:07 UTC'],
    [{ fromMs: NOW_MS + 1000 }, 'from 03:12:08 UTC until 03:13:07 UTC'],
    [{ fromMs: -1e300, toMs: 1e300 }, 'indefinitely'],
    [{ fromMs: 1e17, toMs: 1e18 }, 'after the year 9999'],
  ])('show the period of %j', (times, text) => {
    const silences = [{ ...SILENCE, ...times }];
    expect(textOf({ silences })).toContain(text);
    expect(textOf({ silences }, memberNote)).toContain(text);
  });

  it.each<[Partial<Silence>, boolean, boolean]>([
    [{}, true, true],
    [{ cluster: null, member: null }, true, true],
    [{ member: null, instance: db }, false, true],
    [{ member: null, instance: { ...db, project: 'other' } }, false, false],
    [{ member: 'node-3' }, false, false],
    [{ cluster: 'lab' }, false, false],
    [{ toMs: NOW_MS }, false, false],
  ])('%j applies to the member: %s, and to its instance: %s', (fields, ...expected) => {
    const silences = [{ ...SILENCE, ...fields }];
    const shown = [memberNote, instanceNote].map((note) => textOf({ silences }, note).includes('Silenced'));
    expect(shown).toEqual(expected);
  });
});
