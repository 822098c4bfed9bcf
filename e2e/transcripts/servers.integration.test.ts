/** The transcripts describe LXD 6.10. The same event must read the same on the other servers. */

import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS, VARIANTS } from './events.ts';

const SERVERS = ['lxd-5.21', 'lxd-6', 'incus-7'] as const;

type Difference = {
  event: string;
  servers: readonly (typeof SERVERS)[number][];
  /** Consecutive titles of the transcript, and those that the servers have instead. */
  committed: readonly [string, ...string[]];
  instead: readonly string[];
  /** What the server does differently. What Rollcall happens to do is not a reason. */
  reason: string;
};

const endOfUpgrade = (version: string): Difference['committed'] => [
  `chat: lab: resolved, the cluster runs ${version} on all members`,
  `incident: The cluster was being upgraded to ${version} for DURATION`,
];

const DIFFERENCES: readonly Difference[] = [
  {
    event: 'upgrade',
    servers: ['lxd-5.21'],
    committed: endOfUpgrade('LXD 6.10.4'),
    instead: endOfUpgrade('LXD 5.21.8'),
    reason: 'The server is upgraded to another version.',
  },
  {
    event: 'upgrade',
    servers: ['lxd-6'],
    committed: endOfUpgrade('LXD 6.10.4'),
    instead: endOfUpgrade('LXD 6.10'),
    reason: 'The server is upgraded to another version.',
  },
  {
    event: 'upgrade',
    servers: ['incus-7'],
    committed: endOfUpgrade('LXD 6.10.4'),
    instead: endOfUpgrade('Incus 7.4'),
    reason: 'The server is another product.',
  },
];

const runner = new Runner();
afterAll(() => runner.close());

const LENGTH = String.raw`\d+ (?:s|min|h)\b(?: \d+ (?:s|min)\b)?`;
const DURATION = new RegExp(`(?:up to |at least )?${LENGTH}(?: to ${LENGTH})?`, 'g');

function titlesOf(transcript: string): string[] {
  const chat = transcript.split(/^## /m).find((section) => section.startsWith('Chat\n'));
  if (chat === undefined) throw new Error('The transcript has no section "Chat".');
  return [
    ...Array.from(chat.matchAll(/^- `.+?` \*\*(.+)\*\*$/gm), ([, title]) => `chat: ${title}`),
    ...Array.from(transcript.matchAll(/^## Incident: (.+)$/gm), ([, title]) => `incident: ${title}`),
  ].map((title) => title.replaceAll(DURATION, 'DURATION'));
}

/** An entry that is no longer needed fails here, or yields titles that the server does not have. */
function withDifference(titles: string[], { committed, instead, reason }: Difference): string[] {
  const start = titles.findIndex((_, index) =>
    committed.every((title, offset) => titles[index + offset] === title),
  );
  expect(start, `This difference is no longer needed: ${reason}`).not.toBe(-1);
  expect(instead).not.toEqual(committed);
  return titles.toSpliced(start, committed.length, ...instead);
}

test('every permitted difference belongs to an event and a server', () => {
  expect(DIFFERENCES.filter(({ event, servers }) => !(event in EVENTS) || servers.length === 0)).toEqual([]);
});

describe.each(SERVERS)('on %s', (version) => {
  test.each(Object.entries(EVENTS))('%s has the titles of its transcript', async (name, { scenario }) => {
    const result = await runner.run({ ...scenario, setup: { ...scenario.setup, version }, transcribe: true });
    expect.soft(allViolations(scenario.seed, result)).toEqual([]);
    expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(scenario.steps));
    const committed = titlesOf(readFileSync(new URL(`${name}.md`, import.meta.url), 'utf8'));
    const permitted = DIFFERENCES.filter(({ event, servers }) => event === name && servers.includes(version));
    expect(titlesOf(result.transcript ?? '')).toEqual(permitted.reduce(withDifference, committed));
  });
});

test('on incus-7, load-balancer has the titles of its transcript without its known failure', async () => {
  const scenario = VARIANTS['load-balancer']?.scenario;
  if (scenario === undefined) throw new Error('The variant "load-balancer" is missing.');
  const setup = { ...scenario.setup, version: 'incus-7', access: 'admin' } as const;
  const result = await runner.run({ ...scenario, setup, transcribe: true });
  expect(allViolations(scenario.seed, result)).toEqual([]);
  const committed = titlesOf(readFileSync(new URL('load-balancer.md', import.meta.url), 'utf8'));
  expect(titlesOf(result.transcript ?? '')).toEqual(
    withDifference(committed, {
      event: 'load-balancer',
      servers: ['incus-7'],
      committed: [
        'chat: lab: resolved, node-1 and its 3 instances are back',
        'incident: node-1 failed, and 3 instances were down for DURATION',
      ],
      instead: [
        'chat: lab: resolved, node-1 rebooted and its 3 instances are back',
        'incident: node-1 rebooted, and 3 instances were down for DURATION',
      ],
      reason:
        'Its first current list after the election already has node-1 Offline, so only the reboot is seen.',
    }),
  );
});
