import { expect, it } from 'vitest';
import type { Incident } from '#core/wire/incident.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import { accountOf } from '../account/account.ts';
import { fromRecord } from '../account/recorded.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { subtitleOf } from './incident-facts.ts';

it.each([
  [[], 'Only the daemon was down.'],
  [['node-2'], 'The host rebooted.'],
])('describes a daemon that stopped first, if these hosts rebooted: %j', (rebooted, text) => {
  const outage = problemInterval('offline', 'node-2', 0, 60_000, { params: { isDaemonOnly: true } });
  const account = { ...accountOf([fromRecord(outage)]), rebooted };
  const incident = { acknowledgment: null, history: [], endedAtMs: 60_000 };
  const review = { account, summary: [], instanceAccess: 'all' };
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the subtitle reads only these fields
  expect(subtitleOf(incident as unknown as Incident, review as unknown as ReviewResponse)).toBe(
    `${text} Not acknowledged.`,
  );
});
