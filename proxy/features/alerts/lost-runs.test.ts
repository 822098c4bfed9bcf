import { expect, it } from 'vitest';
import type { StoredRecord } from '#core/history/store.ts';
import { LATEST_RUN_KIND } from '#core/history/stored/maintenance-run.ts';
import { ok } from '#core/util/result.ts';
import { channel } from '#testing/incident-scenario.ts';
import { createLostRunCheck } from './lost-runs.ts';

const RUN = {
  cluster: 'prod',
  id: 'run',
  requester: { name: null, by: 'open', address: '::1' },
  waitFor: 'reboot',
  startedAtMs: 0,
  end: null,
  pause: null,
  attemptSinceMs: 0,
  request: null,
  endedActions: 0,
  members: [],
  log: [],
};

it.each([
  ['an active run of a removed cluster', 1, RUN, 'production'],
  ['a damaged run', 1, { id: 'run' }, 'prod'],
  ['an active run of a configured cluster', 0, RUN, 'prod'],
  ['an ended run of a removed cluster', 0, { ...RUN, end: { state: 'done', atMs: 0 } }, 'production'],
])('%s causes %i messages across a restart', async (_title, count, body, configured) => {
  const items: StoredRecord[] = [{ kind: LATEST_RUN_KIND, id: 'prod', atMs: 0, untilMs: null, body }];
  const sent: unknown[] = [];
  let nowMs = 0;
  for (let start = 0; start < 2; start += 1) {
    const check = createLostRunCheck({
      buffer: {
        records: async () => ok({ items, unreadable: [] }),
        put: (records) => void items.push(...records),
      },
      channels: [channel('slack')],
      notify: (addressed) => void sent.push(addressed),
      now: () => nowMs,
    });
    await check([configured]);
    nowMs += 5000;
    await check([configured]);
  }
  expect(sent).toHaveLength(count);
});
