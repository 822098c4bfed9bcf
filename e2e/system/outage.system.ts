// The one scripted outage of a real LXD cluster. For other faults, orders and deadlines, extend the simulation.
// The parts share the cluster, and each starts and ends with all members healthy.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { whyNoLxd } from './lxd-available.ts';
import { type OutageFixture, startOutageFixture } from './outage/fixture.ts';
import { describeHistory } from './outage/history.ts';
import { describeTwoMembers } from './outage/two-members.ts';

const missing = await whyNoLxd();

describe('an outage of a real LXD cluster', () => {
  if (missing !== undefined) return it.skip(`not here: ${missing}`);
  const undo: (() => unknown)[] = [];
  let fixture: OutageFixture;
  beforeAll(async () => {
    fixture = await startOutageFixture(undo);
  });
  afterAll(async () => {
    for (const step of undo.toReversed()) await step();
  });

  it("delivers a test alert to the channels of the manual's example", async () => {
    const { code, stdout } = await fixture.run(['alerts', 'test']);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^email: sent\nslack: sent\n/)]);
    expect(fixture.mails().at(-1)?.subject).toBe('Rollcall test alert');
    expect(fixture.chat.messages.at(-1)).toContain('Rollcall test alert');
  });

  describeTwoMembers(() => fixture);
  describeHistory(() => fixture);
});
