import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { type Recurrence, WEEKDAYS } from '#core/wire/alerts.ts';
import { AlertingHarness } from '#testing/alerting-harness.ts';
import { silencesAt, windowAt } from './silences.ts';

const SUNDAYS: Recurrence = {
  weekdays: ['sun'],
  time: '02:30',
  durationMinutes: 60,
  timeZone: 'Europe/Berlin',
};
const SCOPE = { cluster: 'prod', member: null, why: '' };

it.each<[string, string, string, Partial<Recurrence>]>([
  ['in winter', '2026-01-01T00:00Z', '2026-01-04T01:30Z', {}],
  ['in summer', '2026-07-01T00:00Z', '2026-07-05T00:30Z', {}],
  ['just before its end', '2026-01-04T02:29:59.999Z', '2026-01-04T01:30Z', {}],
  ['after the previous one', '2026-01-04T02:30Z', '2026-01-11T01:30Z', {}],
  ['across midnight', '2026-01-04T23:15Z', '2026-01-04T22:30Z', { time: '23:30' }],
  ['on the local weekday', '2026-01-01T00:00Z', '2026-01-03T17:30Z', { timeZone: 'Asia/Tokyo' }],
  ['for a skipped time', '2026-03-29T01:59Z', '2026-03-29T01:00Z', {}],
  ['for a repeated time', '2026-10-25T01:29Z', '2026-10-25T00:30Z', {}],
  ['only once for a repeated time', '2026-10-25T02:10Z', '2026-11-01T01:30Z', {}],
])('finds the window %s', (_title, now, start, fields) => {
  const fromMs = Date.parse(start);
  expect(windowAt({ ...SUNDAYS, ...fields }, Date.parse(now))).toEqual({ fromMs, toMs: fromMs + HOUR_MS });
});

it('follows a clock that is set backwards', () => {
  const silences = [{ ...SCOPE, id: 's', by: null, repeat: SUNDAYS, ...windowAt(SUNDAYS, DAY_MS) }];
  expect(silencesAt(silences, 30 * DAY_MS)).not.toEqual(silences);
  expect(silencesAt(silences, DAY_MS)).toEqual(silences);
});

it('silences a later window after a restart, and notifies a problem that outlasts it', async () => {
  const test = new AlertingHarness();
  const repeat = { ...SUNDAYS, weekdays: [...WEEKDAYS], durationMinutes: 1, timeZone: 'UTC' };
  const first = await test.start();
  const { fromMs } = valueOf(
    await first.silence({ ...SCOPE, repeat, ...windowAt(repeat, test.cluster.nowMs) }, null),
  );
  await first.stop();
  expect(valueOf(await test.store.records({ kinds: ['silence'] })).items).toEqual([]);
  test.cluster.nowMs = fromMs + 2 * DAY_MS;
  await test.start();
  test.cluster.stop('node-4');
  await test.pass(55);
  expect(test.kinds()).toEqual([]);
  await test.pass(10);
  await expect.poll(() => test.kinds()).toEqual(['began']);
});
