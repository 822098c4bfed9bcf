/** Rollcall's status messages for LXD 6 incidents, both live and in history. */

import { describe, expect, it } from 'vitest';
import { describeChange } from '#core/domain/activity/change.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { intervalsOf } from '#core/domain/summary/intervals.ts';
import { summarize } from '#core/domain/summary/summary.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { SimControl } from '#sim/control.ts';
import { record } from '#testing/record.ts';
import { startCluster } from '#testing/watch.ts';

const SECOND = 1000;

/** Strips durations, which change every second. */
const plain = (sentence: string): string =>
  sentence.replaceAll(/,? (?:for (?:at least )?|the longest for )\d+ (?:s|min)\b/g, '');

const sentenceAt = (snapshot: ClusterSnapshot, atMs: number): string =>
  plain(assess(snapshot, atMs).sentence);

type Stage = {
  control: SimControl;
  pass(seconds: number): Promise<void>;
  during<T>(work: Promise<T>): Promise<T>;
};

/**
 * Runs the scenario on a three-member cluster. Returns each headline with the second in which it appeared,
 * and the leaders recorded in history.
 */
async function watchWhile(happens: (stage: Stage) => Promise<void>) {
  const { sim, watch, pass, during, clock } = await startCluster({ version: 'lxd-6' });
  const watching = watch();
  await watching.settled();
  await pass(20 * SECOND);
  const fromMs = clock.nowMs();
  await happens({ control: sim.control, pass: (seconds) => pass(seconds * SECOND), during });

  const { changes, past } = await record(watching.snapshots);
  const toMs = clock.nowMs();
  const found = await past.statusHistory(fromMs, toMs, toMs);
  if (!found.ok || found.value === undefined) throw new Error('there are no statusHistory');
  const statusHistory = found.value;
  const levels = intervalsOf(statusHistory.levels, statusHistory, fromMs, toMs);
  const shown: ClusterSnapshot[] = [];
  for (const each of watching.snapshots) shown.push(trackProblems(shown.at(-1) ?? each, each));
  const said: { second: number; sentence: string }[] = [];
  for (let atMs = fromMs; atMs < toMs; atMs += SECOND) {
    const live = shown.findLast(({ observedAtMs }) => observedAtMs <= atMs);
    if (live === undefined) throw new Error('nothing was published yet');
    const sentence = sentenceAt(live, atMs);
    const then = await past.view(atMs);
    expect(then.ok && sentenceAt(then.value.view.snapshot, atMs)).toBe(sentence);
    // The level of a range must match the levels at its individual times. Staleness takes effect with the
    // next poll.
    const level = levels.find((each) => each.fromMs <= atMs && atMs < each.toMs)?.value?.level;
    expect([sentence, level]).toEqual([sentence, assess(live, live.observedAtMs).level]);
    if (sentence !== said.at(-1)?.sentence) said.push({ second: (atMs - fromMs) / SECOND, sentence });
  }
  const rangeHistory = { statusHistory, changes, occurrences: [], notes: [] };
  const reasons = watching.snapshots.flatMap((each) => assess(each, each.observedAtMs).reasons);
  return {
    notices: new Set(reasons.flatMap(({ level, text }) => (level === 'notice' ? [text] : []))),
    summary: summarize(rangeHistory, fromMs, toMs).map(({ text }) => text),
    sentences: said.map(({ sentence }) => sentence),
    secondOf: (sentence: string) => said.find((each) => each.sentence === sentence)?.second,
    leaders: changes
      .filter(({ kind }) => kind === 'leader')
      .map((change) => `${change.member} ${describeChange(change)}`),
  };
}

const WELL = 'All 3 members are online and reachable.';
const ELECTING = 'The cluster database does not respond, and node-1 is unreachable.';
const OUTDATED = 'The cluster database responds, but its member list is outdated.';
const LOST = 'Quorum is lost: 1 of 3 voters reachable, 2 needed.';

const missed = (name: string): string => `${name} unreachable; LXD reports Online.`;
const offline = (name: string): string => `${name} has been offline.`;
const back = (name: string): string => `${name} is back, waiting for its next heartbeat.`;

describe('a leader of LXD 6', () => {
  it('is reported with the election within 4 s when killed, as is its return', async () => {
    const { sentences, secondOf, leaders } = await watchWhile(async ({ control, pass, during }) => {
      await control.kill('node-1');
      await pass(35);
      await during(control.start('node-1'));
      await pass(20);
    });
    expect(sentences).toEqual([WELL, ELECTING, missed('node-1'), offline('node-1'), back('node-1'), WELL]);
    expect(secondOf(ELECTING)).toBeLessThanOrEqual(4);
    expect(leaders).toEqual(['node-2 took over as leader from node-1']);
  });

  it('is reported with the election when frozen', { tags: 'slow' }, async () => {
    const { sentences, secondOf, leaders } = await watchWhile(async ({ control, pass }) => {
      await control.freeze('node-1');
      await pass(45);
      await control.thaw('node-1');
      await pass(15);
    });
    expect(sentences).toEqual([WELL, ELECTING, OUTDATED, offline('node-1'), back('node-1'), WELL]);
    expect(secondOf(ELECTING)).toBeLessThanOrEqual(5);
    expect(leaders).toEqual(['node-2 took over as leader from node-1']);
  });

  it('hands over leadership before it stops', async () => {
    const { sentences, leaders } = await watchWhile(async ({ control, pass, during }) => {
      await control.stop('node-1');
      await pass(31);
      await during(control.start('node-1'));
      await pass(20);
    });
    expect(sentences).toEqual([WELL, missed('node-1'), offline('node-1'), back('node-1'), WELL]);
    expect(leaders).toEqual(['node-2 took over as leader from node-1']);
  });
});

it.each(['stop', 'kill', 'freeze'] as const)(
  'an LXD 6 follower goes offline after %s and recovers without an election',
  { tags: 'slow' },
  async (how) => {
    const { sentences, leaders } = await watchWhile(async ({ control, pass, during }) => {
      await control[how]('node-2');
      await pass(31);
      await during(how === 'freeze' ? control.thaw('node-2') : control.start('node-2'));
      await pass(20);
    });
    expect(sentences).toEqual([WELL, missed('node-2'), offline('node-2'), back('node-2'), WELL]);
    expect(leaders).toEqual([]);
  },
);

it.each([
  ['the leader and a follower', ['node-1', 'node-2']],
  ['both followers', ['node-2', 'node-3']],
])('LXD 6 quorum loss with %s is reported within 5 s and until it ends', async (_who, names) => {
  const { sentences, secondOf, summary } = await watchWhile(async ({ control, pass, during }) => {
    await Promise.all(names.map((name) => control.kill(name)));
    await pass(60);
    await during(Promise.all(names.map((name) => control.start(name))));
    await pass(15);
  });
  const away = names.join(' and ');
  const firstWord = `${LOST} ${away} unreachable; LXD reports Online.`;
  expect(sentences).toEqual([WELL, firstWord, `${LOST} ${away} unreachable.`, OUTDATED, WELL]);
  expect(secondOf(firstWord)).toBeLessThanOrEqual(5);
  // The review lists the quorum loss first, with the missing members, and not as a data gap.
  expect(summary[0]).toMatch(new RegExp(`^Quorum was lost for (5\\d s|1 min).*; ${away} unreachable$`));
  expect(summary.join('\n')).not.toContain('no data');
});

it('evacuated LXD 6 members do not vote, and the impact is a notice', { tags: 'slow' }, async () => {
  const { sentences, notices } = await watchWhile(async ({ control, pass, during }) => {
    for (const name of ['node-2', 'node-3']) {
      await during(control.evacuate(name));
      await pass(10);
    }
    for (const name of ['node-2', 'node-3']) {
      await during(control.restore(name));
      await pass(10);
    }
  });
  const inProgress = /^(?:Evacuating|Restoring) node-\d/;
  expect([...new Set(sentences.flatMap((sentence) => inProgress.exec(sentence) ?? []))]).toEqual([
    'Evacuating node-2',
    'Evacuating node-3',
    'Restoring node-2',
    'Restoring node-3',
  ]);
  expect(sentences.filter((sentence) => !inProgress.test(sentence))).toEqual([
    WELL,
    '2 of 3 members are online and reachable; node-2 is in maintenance.',
    '1 of 3 members is online and reachable; node-2 and node-3 are in maintenance.',
    '2 of 3 members are online and reachable; node-3 is in maintenance.',
    WELL,
  ]);
  expect([...notices]).toEqual(
    expect.arrayContaining([
      'node-2 is evacuated and does not vote: losing one more voter stops the cluster database.',
      'node-2 and node-3 are evacuated and do not vote: losing the only voter stops the cluster database.',
      'node-3 is evacuated and does not vote: losing one more voter stops the cluster database.',
    ]),
  );
});

it('distinguishes healing of a dead member from a manual evacuation', { tags: 'slow' }, async () => {
  const { sentences } = await watchWhile(async ({ control, pass, during }) => {
    await control.kill('node-3');
    await pass(35);
    await control.heal('node-3');
    await pass(15);
    await during(control.start('node-3'));
    await pass(10);
    await during(control.restore('node-3'));
    await pass(15);
  });
  expect(sentences).toContainEqual(
    expect.stringMatching(/^node-3 unreachable.*; it is evacuated by the cluster itself/),
  );
  expect(sentences.at(-1)).toBe(WELL);
});

it('still reports healing after the member responds again', { tags: 'slow' }, async () => {
  const { sim, watch, pass, during, until, clock } = await startCluster({ version: 'lxd-6' });
  const watching = watch();
  await watching.settled();
  await sim.control.kill('node-3');
  await pass(35 * SECOND);
  await sim.control.heal('node-3');
  await during(sim.control.start('node-3'));
  const faults = (): string[] =>
    assess(watching.latest(), clock.nowMs()).reasons.flatMap(({ level, text }) =>
      level === 'degraded' ? [plain(text)] : [],
    );
  await until(() =>
    expect(faults()).toContain(
      'node-3 has been evacuated by the cluster itself and stays evacuated until it is restored.',
    ),
  );
});

describe('a rolling upgrade of LXD 6', () => {
  const NODE_2_WAITS = 'node-2 runs a newer version, and serves no requests until all members do.';
  const BOTH_WAIT = 'node-2 and node-3 run a newer version, and serve no requests until all members do.';
  const ONE_DONE = `${NODE_2_WAITS} node-1 and node-3 still run LXD 6.9.`;
  const SECOND_AWAY = `${NODE_2_WAITS} node-1 still runs LXD 6.9. The daemon is down on node-3.`;
  const TWO_DONE = `${BOTH_WAIT} node-1 still runs LXD 6.9.`;
  const LAST_AWAY = `${BOTH_WAIT} The daemon is down on node-1.`;
  const STARTING = 'The upgraded members are starting.';

  it('is reported as one item, with the remaining work', async () => {
    const { sentences, notices } = await watchWhile(async ({ control, pass, during }) => {
      for (const name of ['node-2', 'node-3', 'node-1']) {
        await during(control.upgrade(name));
        await pass(35);
      }
    });
    // At the end of an upgrade, the members report their new version at different times.
    expect([...notices].join('\n')).not.toContain('different versions');
    // Each member is down for less than a second, which a poll may miss.
    const seen = (sentence: string, index: number) => (sentences.at(index) === sentence ? [sentence] : []);
    expect(sentences).toEqual([
      WELL,
      ...seen(missed('node-2'), 1),
      ONE_DONE,
      ...[SECOND_AWAY].filter((each) => sentences.includes(each)),
      TWO_DONE,
      ...[LAST_AWAY, STARTING].filter((each) => sentences.includes(each)),
      WELL,
    ]);
  });

  it('is reported from the start when the leader upgrades first', { tags: 'slow' }, async () => {
    const { sentences, leaders } = await watchWhile(async ({ control, pass, during }) => {
      await during(control.upgrade('node-1'));
      await pass(35);
    });
    const done =
      'node-1 runs a newer version, and serves no requests until all members do. node-2 and node-3 still run LXD 6.9.';
    expect(sentences.filter((sentence) => sentence !== missed('node-1'))).toEqual([WELL, done]);
    expect(leaders).toEqual(['node-2 took over as leader from node-1']);
  });

  it('is reported even when each member is down for long', { tags: 'slow' }, async () => {
    const { sentences } = await watchWhile(async ({ control, pass, during }) => {
      for (const name of ['node-2', 'node-3', 'node-1']) {
        await control.stop(name);
        await pass(25);
        await during(control.upgrade(name));
        await pass(35);
      }
    });
    expect(sentences).toEqual([
      WELL,
      missed('node-2'),
      offline('node-2'),
      // The list can show the mismatch before a probe finds the new daemon.
      ...sentences.filter((each) => each.startsWith(`${offline('node-2')} Members run different versions.`)),
      ONE_DONE,
      SECOND_AWAY,
      `${offline('node-3')} node-2 runs a newer version, and serves no requests until all members do. node-1 still runs LXD 6.9. node-3 does not respond, and holds up the upgrade.`,
      TWO_DONE,
      LAST_AWAY,
      'node-2 and node-3 run a newer version, and serve no requests until all members do. node-1 does not respond, and holds up the upgrade.',
      `${back('node-1')} ${STARTING}`,
      ...[STARTING].filter((each) => sentences.includes(each)),
      WELL,
    ]);
  });
});
