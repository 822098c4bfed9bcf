import { expect, it } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { instanceSpans } from '../read/instance-spans.ts';
import { unwrap } from '../read/store-reads.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { hostDowntimes } from './host-downtimes.ts';

const on = (member: string, fromMs: number, status: string, fields = {}) =>
  fact(
    'default/db',
    fromMs,
    instance('db', member, { status, lastUsedAtMs: 1, ...fields }),
    `instance@${member}`,
  );

it.each([
  ['restarted', on('a', 60, 'Running', { lastUsedAtMs: 55 }), [[30, 55]]],
  ['was healed', on('b', 60, 'Running', { lastUsedAtMs: 55 }), [[30, 55]]],
  ['stayed stopped', on('a', 60, 'Stopped', { stoppedWithMember: true }), [[30, 60]]],
  ['kept running', on('a', 60, 'Running'), []],
])('finds the host-related downtime of an instance that %s', async (_, next, expected) => {
  const lost = on('a', 30, 'Unknown', { lastKnown: { status: 'Running', atMs: 29 } });
  const store = await converted(hostDowntimes, 100, { facts: [on('a', 0, 'Running'), lost, next] });
  const spans = instanceSpans({
    interruptions: [],
    facts: await unwrap(store.over('prod', ['instance@a', 'instance@b'], 0, 100)),
    readability: [{ atMs: 0, member: null, isReadable: true }],
    gaps: [],
    fromMs: 10,
    toMs: 100,
    unreadable: [],
  });
  expect(spans.filter((span) => span.downWithHost).map(({ fromMs, toMs }) => [fromMs, toMs])).toEqual(
    expected,
  );
});
