import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MINUTE, NOW_MS, SECOND, instance, operation } from '#core/domain/testing/snapshots.ts';
import { type Requestor, createScenario } from './testing/problem-scenario.ts';

type Scenario = ReturnType<typeof createScenario>;
type Evidence = (s: Scenario) => void;

const USER = { username: 'ana', protocol: 'tls', address: '192.0.2.7:50112' };

/** An event keeps the time at which it was sent, however late it arrives. */
const event =
  (verb: string, sentAfterMs: number, requestor?: Requestor): Evidence =>
  (s) =>
    s.receive({
      type: 'lifecycle',
      location: 'node-2',
      timestamp: new Date(NOW_MS + sentAfterMs).toISOString(),
      metadata: { action: `instance-${verb}`, source: '/1.0/instances/db', requestor },
    });
const list: Evidence = (s) => s.list();
const mark: Evidence = (s) => s.set('db', 'Stopped', { stoppedWithMember: true });
const evacuated: Evidence = (s) => s.setStatus('node-2', 'Evacuated');
const newDaemon: Evidence = (s) => s.memberUp('node-2');
const finishedStop: Evidence = (s) => {
  const fields = { description: 'Stopping instance', subjects: ['/1.0/instances/db'], status_code: 200 };
  s.operations = [operation('1', { ...fields, createdAtMs: NOW_MS, updatedAtMs: NOW_MS })];
};

it.each<[string, Evidence[], string[]]>([
  ['an exit', [event('shutdown', 10), list], ['db stopped']],
  ['a clean stop of a VM', [finishedStop, event('shutdown', 10), list], []],
  ['a stop with two events', [event('shutdown', 10), event('stopped', 20, USER), list], []],
  [
    'an exit after a restart',
    [event('shutdown', 10, USER), event('started', 20, USER), event('shutdown', 30), list],
    ['db stopped'],
  ],
  ['an evacuation', [event('shutdown', 10), mark, evacuated, list], []],
  ['a short restart of the host', [event('shutdown', 10), mark, newDaemon, list], ['db not-restarted']],
])('reaches the same result for %s in any order of arrival', async (_, evidence, reported) => {
  const order = fc.shuffledSubarray(evidence, { minLength: evidence.length });
  const type = fc.constantFrom('container', 'virtual-machine');
  await fc.assert(
    fc.property(order, type, fc.constantFrom(0, 100, 300), (shuffled, kind, pauseMs) => {
      const s = createScenario([instance('db', 'node-2', { autostart: true, type: kind, lastUsedAtMs: 1 })]);
      s.set('db', 'Stopped');
      for (const deliver of shuffled) {
        deliver(s);
        s.advance(pauseMs);
      }
      for (const waitMs of [2 * SECOND, 20 * SECOND, MINUTE, 10 * MINUTE]) {
        s.advance(300);
        s.nowMs += waitMs;
      }
      s.advance(300);
      expect([...s.reported]).toEqual(reported);
    }),
    { seed: 67, numRuns: 80 },
  );
});
