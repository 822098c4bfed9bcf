import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import type { Problem } from '#core/wire/incident.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';

const AFTER_MS = 3000;
const NAMES = ['node-1', 'node-2', 'node-3', 'node-4', 'node-5'];
const VOTERS = NAMES.slice(0, 3);

const name = fc.constantFrom(...NAMES);
const scripts = fc.array(
  fc.record({
    action: fc.oneof(
      { weight: 6, arbitrary: fc.record({ kind: fc.constant('member'), name, isDown: fc.boolean() }) },
      fc.record({ kind: fc.constant('pool'), name, isFull: fc.boolean() }),
      fc.record({
        kind: fc.constant('silence'),
        name: fc.option(name),
        seconds: fc.integer({ min: 1, max: 30 }),
      }),
      fc.record({ kind: fc.constantFrom('restart', 'acknowledge') }),
    ),
    seconds: fc.constantFrom(0, 1, 2, 5, 9, 25),
  }),
  { minLength: 8, maxLength: 24 },
);
type Action = (typeof scripts extends fc.Arbitrary<(infer T)[]> ? T : never)['action'];

function perform(cluster: Scenario, action: Action): void {
  if (action.kind === 'member') cluster.set(action.isDown, action.name);
  else if (action.kind === 'pool') cluster.fullPools[action.isFull ? 'add' : 'delete'](`data/${action.name}`);
  else if (action.kind === 'silence') cluster.silence(action.seconds, { member: action.name });
  else if (action.kind === 'restart') cluster.restart();
  else cluster.acknowledge();
}

/** The faults that hold in the script, by problem key. `isVisible` is false if Rollcall cannot observe one. */
function faultsOf(
  cluster: Scenario,
): Map<string, { member: string | null; isVisible: boolean; delayMs: number }> {
  const isVisible = !NAMES.every(cluster.isDown);
  const faults: ReturnType<typeof faultsOf> = new Map();
  for (const member of NAMES) {
    if (cluster.isDown(member)) faults.set(`member-down/${member}`, { member, isVisible, delayMs: AFTER_MS });
    if (cluster.fullPools.has(`data/${member}`))
      faults.set(`pool-full/data/${member}`, { member, isVisible: !cluster.isDown(member), delayMs: 60_000 });
  }
  if (VOTERS.filter(cluster.isDown).length > 1)
    faults.set('cluster/database', { member: null, isVisible, delayMs: AFTER_MS });
  if (!isVisible)
    faults.set('cluster/unreachable', { member: null, isVisible: true, delayMs: AFTER_MS + 7000 });
  return faults;
}

/** Runs a script, and checks after every second what the channels were told against what holds. */
function check(script: { action: Action; seconds: number }[]): void {
  const cluster = new Scenario({ afterMs: AFTER_MS, channels: [channel('slack'), channel('webhook')] });
  const visibleSince = new Map<string, number>();
  const heldAt = new Set<string>();
  const changedAt = new Map<string, number>();
  const ids = new Set<string>();
  const openAlerts = new Set<string>();
  let isOpenInSlack = false;

  const tick = (): void => {
    const { nowMs } = cluster;
    const faults = faultsOf(cluster);
    for (const key of visibleSince.keys()) if (faults.get(key)?.isVisible !== true) visibleSince.delete(key);
    for (const [key, { isVisible }] of faults) {
      heldAt.add(`${key} ${nowMs}`);
      if (isVisible && !visibleSince.has(key)) visibleSince.set(key, nowMs);
    }
    const wasOpen = cluster.state.problems.filter(({ isOpen }) => isOpen).map(({ key }) => key);

    for (const { channel: to, id, kind, title, text, alert, incident } of cluster.run(1)) {
      expect(ids.has(`${to} ${id}`)).toBe(false);
      ids.add(`${to} ${id}`);
      if (to === 'slack') {
        // The resolution also follows an earlier end that left silenced problems open.
        if (incident?.endedAtMs === null) expect(kind === 'began').toBe(!isOpenInSlack);
        else expect(kind).toBe('ended');
        isOpenInSlack = kind !== 'ended';
      } else if (kind === 'began') openAlerts.add(alert?.id ?? '');
      else expect(openAlerts.delete(alert?.id ?? '')).toBe(true);

      const all = `${title}. ${text}`;
      for (const [, names = ''] of all.matchAll(/((?:node-\d(?:, | and )?)+) (?:is|are) (?:back|stable)/g))
        if (!all.includes(`on ${names}`)) expect(names.match(/node-\d/g)?.filter(cluster.isDown)).toEqual([]);
      if (/quorum is restored/i.test(all)) expect(faults.has('cluster/database')).toBe(false);
      if (!/resolved/i.test(all)) continue;
      // A pool is not a problem before its minimum duration.
      expect([...faults.keys()].filter((key) => !key.startsWith('pool') || wasOpen.includes(key))).toEqual(
        [],
      );
      const { problems = [], history = [] } = cluster.incidents.get(incident?.id ?? '') ?? {};
      const startMs = Math.min(...problems.map(({ startedAtMs }) => startedAtMs));
      const endMs = Math.max(...problems.map(({ endedAtMs }) => endedAtMs ?? Infinity));
      const bound = problems[0]?.witnessed ? '' : 'at least ';
      expect(history.at(-1)?.text).toContain(
        `Resolved after ${bound}${formatPreciseDuration(endMs - startMs)}.`,
      );
    }

    const due = [...faults].filter(([key, { member, delayMs }]) => {
      const isSilenced = cluster.silences.some((s) => nowMs < s.toMs && (s.member ?? member) === member);
      return !isSilenced && nowMs - (visibleSince.get(key) ?? nowMs) > delayMs;
    });
    const unreported = due.filter(
      ([key]) => cluster.state.problems.find((problem) => problem.key === key)?.notified.length !== 2,
    );
    expect(unreported).toEqual([]);
    if (due.length > 0) expect([isOpenInSlack, openAlerts.size > 0]).toEqual([true, true]);
  };

  for (const { action, seconds } of script) {
    // Rollcall cannot see a member that fails and returns between two snapshots.
    if (action.kind === 'member' && changedAt.get(action.name) === cluster.nowMs) continue;
    if (action.kind === 'member') changedAt.set(action.name, cluster.nowMs);
    perform(cluster, action);
    for (let second = 0; second < seconds; second += 1) tick();
  }
  tick();
  cluster.start(...NAMES).fullPools.clear();
  for (let second = 0; second < 150 && cluster.state.problems.length > 0; second += 1) tick();
  expect([cluster.state.incident, isOpenInSlack, openAlerts.size]).toEqual([null, false, 0]);

  // A member's problem starts in the second in which it failed, and ends in the second in which it returned.
  const held = ({ key }: Problem, atMs: number): boolean => heldAt.has(`${key} ${atMs}`);
  const outages = [...cluster.incidents.values()].flatMap(({ problems }) => problems);
  for (const problem of outages.filter(({ cause }) => cause === 'member-down')) {
    const { startedAtMs, endedAtMs } = problem;
    const edges = [startedAtMs - 1000, startedAtMs, (endedAtMs ?? 0) - 1000, endedAtMs ?? 0];
    expect(edges.map((atMs) => held(problem, atMs))).toEqual([false, true, true, false]);
  }
}

it('reports every lasting problem with its recorded duration and resolves none early', async () => {
  await fc.assert(fc.property(scripts, check), { seed: 44, numRuns: 30 });
});
