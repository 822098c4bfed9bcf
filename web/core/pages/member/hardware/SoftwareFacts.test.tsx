import { QueryClient, type QueryKey } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { NOW_MS, notProbed, online, snapshotOf } from '~domain/testing/snapshots.ts';
import { detailQuery } from '#web/core/api/member-queries.ts';
import { serverOf } from '#web/testing/distinct-cluster.ts';
import { renderText } from '#web/testing/render-component.tsx';
import { MemberContext } from '../member-context.tsx';
import { SoftwareFacts } from './SoftwareFacts.tsx';

it.each([
  [null, /Not reported yet\.$/],
  [serverOf(online('node-1')), /No current data: not probed yet\. This is the last known state\./],
])('says that nothing was reported only if it shows no facts (%#)', (value, notice) => {
  const member = { ...online('node-1'), probe: notProbed() };
  const view = { ...responseOf(snapshotOf({ members: [member] })), moment: null };
  const { verdict, briefing } = view;
  const board = {
    view,
    verdict,
    briefing,
    stale: false,
    look: verdict.level,
    nowMs: NOW_MS,
    proxyLost: false,
  };
  const client = new QueryClient();
  const key: QueryKey = detailQuery('prod', 'node-1').queryKey;
  client.setQueryData(key, { server: { part: { observedAtMs: null }, value } });
  const panel = (
    <MemberContext value={{ ...board, cluster: 'prod', member, at: 'live' }}>
      <SoftwareFacts />
    </MemberContext>
  );
  expect(renderText(panel, { client })).toMatch(notice);
});
