import { QueryClient, QueryClientProvider, type QueryKey } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect, it } from 'vitest';
import { statementOf } from '~domain/briefing/statement.ts';
import { responseOf } from '~domain/testing/assessed.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import { listFailing, one, two } from '~domain/testing/reasons.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  NOW_MS,
  SECOND,
  evacuated,
  notProbed,
  offline,
  online,
  silent,
  snapshotOf,
  wrong,
} from '~domain/testing/snapshots.ts';
import { detailQuery } from '#web/core/api/member-queries.ts';
import { Evidence } from '#web/core/components/band/Evidence.tsx';
import type { At } from '#web/core/url/at.tsx';
import { MemberContext } from '../member-context.tsx';
import { Commands } from './Commands.tsx';

/** Returns the commands shown on the page of node-3. */
function offered({ at = 'live', ...scene }: SnapshotOverrides & { at?: At }, incusOn?: string): string[] {
  const snapshot = snapshotOf(scene);
  const queries = new QueryClient();
  if (incusOn !== undefined) {
    snapshot.cluster = { ...snapshot.cluster, product: 'incus' };
    const key: QueryKey = detailQuery(snapshot.cluster.key, 'node-3').queryKey;
    queries.setQueryData(key, { server: { value: { os_name: incusOn } } });
  }
  const member = snapshot.members.find(({ server_name }) => server_name === 'node-3');
  if (member === undefined) throw new Error('node-3 is no member');
  const response = responseOf(snapshot);
  const { verdict, briefing } = response;
  const subject = { kind: 'member', name: 'node-3', member: 'node-3' } as const;
  const outage = { ...problemOf('offline'), key: 'member-down/node-3', subject };
  const moment =
    at === 'live' ? null : ({ atMs: at, state: 'recorded', blind: null, firstMs: 0, unreadable: 0 } as const);
  const view = { ...response, snapshot: { ...snapshot, problems: [outage] }, moment };
  const board = {
    view,
    verdict,
    briefing,
    stale: false,
    look: verdict.level,
    nowMs: NOW_MS,
    proxyLost: false,
  };
  const item = { ...statementOf('degraded', ''), members: ['node-3'], problems: [outage.key] };
  const page = renderToStaticMarkup(
    <QueryClientProvider client={queries}>
      <MemoryRouter>
        <MemberContext value={{ ...board, cluster: 'prod', member, at }}>
          <Evidence board={board} item={item} />
          <Commands />
        </MemberContext>
      </MemoryRouter>
    </QueryClientProvider>,
  );
  return [...page.matchAll(/<code[^>]*>([^<]*)/g)].map(([, command = '']) => command);
}

const MENDING = ['systemctl status snap.lxd.daemon', 'sudo systemctl reload snap.lxd.daemon'];
const EVACUATE = 'lxc cluster evacuate node-3';
const RESTORE = 'lxc cluster restore node-3';
const LIST = 'lxc cluster list';
const outOfReach = {
  ...notProbed(),
  observedAtMs: NOW_MS,
  failure: { kind: 'timeout' as const, message: '' },
};
const away = offline('node-3', MINUTE);
const third = (member: ReturnType<typeof online>) => ({ members: [one, two, member] });

it.each<[string, SnapshotOverrides & { at?: At }, string[]]>([
  ['healthy', third(online('node-3')), [EVACUATE, LIST]],
  ['in maintenance', third(evacuated('node-3')), [RESTORE, LIST]],
  ['Offline', third(away), [...MENDING, LIST]],
  ['Offline and unreachable from Rollcall', third({ ...away, probe: outOfReach }), [...MENDING, LIST]],
  [
    'Offline with an unexpected response',
    third({ ...away, probe: wrong('other-member') }),
    [...MENDING, LIST],
  ],
  [
    'Online but unreachable from Rollcall',
    third(online('node-3', undefined, { probe: silent({ forMs: MINUTE }) })),
    [LIST],
  ],
  ['unreachable while quorum is lost', listFailing('lxd-error', 1, 30 * SECOND), MENDING],
  ['Offline at a past time', { ...third(away), at: NOW_MS }, []],
])('offers only applicable commands for a member that is %s', (_what, scene, commands) => {
  const all = [...MENDING, EVACUATE, RESTORE, LIST];
  expect(offered(scene).filter((command) => all.includes(command))).toEqual(commands);
});

it.each([
  ['Debian GNU/Linux', true],
  ['IncusOS', false],
])('offers commands for the host only if it has a shell: %s', (os, hasShell) => {
  expect(offered(third(away), os).some((command) => command.includes('systemctl'))).toBe(hasShell);
});
