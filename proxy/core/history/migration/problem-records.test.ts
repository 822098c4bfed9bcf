import { describe, expect, it } from 'vitest';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { listFailing, third, three } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, answering, offline, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { readProblems } from '../read/problem-reader.ts';
import type { Fact } from '../store.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { oldFactsOf } from '../testing/old-snapshots.ts';
import { problemRecords } from './problem-records.ts';

const at = (minutes: number): number => NOW_MS + minutes * MINUTE;
const up = (minutes: number) =>
  oldFactsOf(snapshotOf(third({ ...three, probe: answering({ forMs: -minutes * MINUTE }) })), at(minutes));
const down = (minutes: number) =>
  oldFactsOf(snapshotOf(third(offline('node-3', -minutes * MINUTE))), at(minutes));
const gap = (minutes: number, cause: string) => fact('', at(minutes), { state: 'blind', cause }, 'watch');
const watching = (minutes: number) => fact('', at(minutes), { state: 'watching' }, 'watch');

async function faultsOf(facts: Fact[]) {
  const store = await converted(problemRecords, at(100), { facts });
  const range = { cluster: 'prod', fromMs: at(0), toMs: at(100), recordedByMs: at(100) };
  return (await readProblems(store, range, [])).filter(({ level }) => level !== 'notice');
}

it('records an outage from its first evidence to the first response', async () => {
  expect(await faultsOf([...up(0), ...down(10), ...up(20)])).toMatchObject([
    { key: 'member-down/node-3', since: { atMs: at(10) }, end: { atMs: at(20), outcome: 'recovered' } },
  ]);
});

it('continues an outage through a time in which Rollcall did not run', async () => {
  const facts = [...up(0), ...down(10), gap(20, 'not-running'), watching(40), ...up(50)];
  expect(await faultsOf(facts)).toMatchObject([{ since: { atMs: at(10) }, end: { atMs: at(50) } }]);
});

it('records a loss of quorum, although it is a data gap', async () => {
  const lost = oldFactsOf(snapshotOf(listFailing('timeout', 1, MINUTE)), at(0));
  expect(await faultsOf([...lost, gap(0, 'unanswered')])).toContainEqual(
    expect.objectContaining({ code: 'quorum-lost', level: 'critical' }),
  );
});

describe('a history that a later format has continued', () => {
  const continued = down(50).map((each) =>
    each.kind === 'frame' ? { ...each, value: { ...Object(each.value), recordsProblems: true } } : each,
  );
  const facts = [...up(0), ...down(40), ...continued];

  it('lists an outage that spans the upgrade once', async () => {
    const outage = (endMs: number | null) => ({
      ...problemInterval('offline', 'node-3', at(40), endMs),
      seenAtMs: at(50),
    });
    const versions = [
      fact('member-down/node-3', at(50), outage(null), 'problem'),
      fact('member-down/node-3', at(70), outage(at(69)), 'problem'),
    ];
    expect(await faultsOf([...facts, ...versions])).toEqual([outage(at(69))]);
  });

  it('ends a problem that the later format did not find', async () => {
    expect(await faultsOf(facts)).toMatchObject([{ end: { atMs: at(50), outcome: 'unmonitored' } }]);
  });
});
