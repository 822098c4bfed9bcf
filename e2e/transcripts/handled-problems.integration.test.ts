/** What the chat gets after an operator has acknowledged, silenced or unwatched something. */

import { afterAll, describe, expect, test } from 'vitest';
import { Runner } from '../simulation/runner.ts';
import type { Setup, Step } from '../simulation/scenario.ts';
import { EVENTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

const base = EVENTS.reboot?.scenario;
if (base === undefined) throw new Error('The event "reboot" is missing.');

const play = async (steps: Step[], setup: Partial<Setup> = {}) => {
  const { transcript = '' } = await runner.run({
    ...base,
    setup: { ...base.setup, ...setup },
    steps,
    transcribe: true,
  });
  const chat = transcript.split(/^## /m).find((section) => section.startsWith('Chat\n')) ?? '';
  const messages = [...chat.matchAll(/\*\*lab: (.+)\*\*\n +- (.+)/g)];
  return { titles: messages.map(([, title]) => title), texts: messages.map((each) => each[2]), transcript };
};

describe('a dead standalone server that is acknowledged', () => {
  const boot = (bootS: number) =>
    play(
      [
        { kind: 'power-loss', atS: 10, members: ['none'], forS: 60 },
        { kind: 'acknowledge', atS: 40 },
      ],
      {
        standalone: true,
        members: 1,
        runsOn: undefined,
        disorder: { maxDelayMs: 0, bootS },
        instances: base.setup.instances.filter(({ id }) => id === 'redis'),
      },
    );

  test('keeps its severity and its acknowledgment while it boots', async () => {
    const { titles, transcript } = await boot(30);
    expect(titles).toEqual(
      ['is unreachable', 'acknowledged', 'resolved'].map((text) => expect.stringContaining(text)),
    );
    expect(transcript).toContain('its daemon may be starting');
    expect(transcript).toContain('Acknowledged after');
    expect(transcript).not.toContain('critical');
  });

  test('becomes critical if its daemon is overdue', async () => {
    const { texts, transcript } = await boot(150);
    expect(texts).toHaveLength(4);
    expect(texts[2]).toContain('Start the daemon');
    expect(transcript).toContain('critical');
  });
});

test('a dead daemon of a standalone server is critical again right after a network failure', async () => {
  const { transcript } = await play(
    [
      { kind: 'crash', atS: 10, member: 'none', forS: 120 },
      { kind: 'lose-network', atS: 60, forS: 15 },
    ],
    { standalone: true, members: 1, runsOn: undefined, instances: [] },
  );
  expect(transcript).toContain('critical');
  expect(transcript).not.toContain('its daemon may be starting');
});

describe('a silenced member that is powered off', () => {
  const powerOff: Step = { kind: 'power-loss', atS: 10, members: ['node-3'], forS: 240 };
  const silence = (atS: number): Step => ({ kind: 'silence', atS, member: 'node-3', forS: 900 });
  const crash: Step = { kind: 'instance-dies', atS: 60, instance: 'redis', forS: 60 };

  test("supplies no title and no next step to another problem's messages", async () => {
    const { titles, texts } = await play([silence(5), powerOff, crash]);
    expect(titles).toEqual([
      'shop/redis stopped unexpectedly',
      'shop/redis is running again',
      'resolved, shop/redis is running again',
    ]);
    expect(texts[0]).toContain('Check the log of shop/redis');
    expect(texts.join()).not.toContain('Check the power');
  });

  test('has its recovery announced if it was reported before the silence', async () => {
    const { titles, texts } = await play([powerOff, silence(45), crash]);
    expect(titles.slice(1)).toEqual([
      'shop/redis stopped unexpectedly',
      'shop/redis is running again',
      'resolved, node-3 and its 4 instances are back',
    ]);
    expect(texts.slice(1).join()).not.toContain('Check the power');
  });

  test.each([
    ['alone', ['node-2']],
    ['with the quorum', ['node-2', 'node-3']],
  ])(
    'is not back with all its instances while one of them stays down, if it failed %s',
    async (_, members) => {
      const { titles, texts } = await play(
        [
          { kind: 'power-loss', atS: 10, members, forS: 90 },
          { kind: 'silence', atS: 45, member: 'node-2', forS: 900 },
          { kind: 'start', atS: 300, instance: 'dns-2' },
        ],
        {
          instances: base.setup.instances.map((each) =>
            each.id === 'dns-2' ? { ...each, autostart: false } : each,
          ),
        },
      );
      expect(titles).toHaveLength(3);
      expect(titles[1]).not.toMatch(/(its|their) \d+ instances/);
      for (const text of texts.slice(1)) expect(text).toContain('dns-2');
    },
  );

  test('is left out of the advice for another failed host', async () => {
    const { titles, texts } = await play(
      [silence(5), powerOff, { kind: 'power-loss', atS: 60, members: ['node-4'], forS: 60 }],
      { members: 5 },
    );
    expect(titles[0]).toBe('node-4 is unreachable');
    expect(texts[0]).toMatch(/Check the power and network of node-4\. Silenced: node-3 is unreachable\.$/);
  });

  test('still explains a lost quorum', async () => {
    const { titles } = await play(
      [silence(5), powerOff, { kind: 'power-loss', atS: 60, members: ['node-2'], forS: 60 }],
      { runsOn: undefined },
    );
    expect(titles[0]).toMatch(/^quorum is lost, node-2 and node-3/);
    expect(titles.slice(1)).toEqual([
      expect.stringMatching(/^quorum is restored/),
      expect.stringMatching(/^resolved, node-2, node-3 and their 7 instances/),
    ]);
  });

  test('is named when its own incident is acknowledged', async () => {
    const { titles } = await play([powerOff, silence(50), { kind: 'acknowledge', atS: 70 }]);
    expect(titles[1]).toMatch(/^acknowledged, node-3/);
  });
});

test('a crashed instance that is unwatched is no longer watched, and still down', async () => {
  const { titles, texts, transcript } = await play([
    { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 120 },
    { kind: 'unwatch', atS: 47, project: 'shop', name: 'redis' },
  ]);
  expect(titles.at(-1)).toContain('shop/redis is no longer watched');
  expect(texts.at(-1)).toContain('still down');
  expect(transcript).toContain('was down for at least 37 s');
  expect(transcript).not.toMatch(/down for \d/);
});
