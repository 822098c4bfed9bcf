import { describe, expect, it } from 'vitest';
import { one, two } from '~domain/testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  evacuated,
  instance,
  offline,
  online,
  operation,
  snapshotOf,
} from '~domain/testing/snapshots.ts';
import { assess } from '~domain/verdict/assess.ts';
import type { Action, ActionRun } from '~wire/action.ts';
import type { Operation } from '~wire/operation.ts';
import type { Member } from '~wire/snapshot.ts';
import { type FormValues, initialValues, toAction } from './dialog/form-values.ts';
import { type Offer, type OfferContext, instanceOffers, memberOffers } from './offers.ts';

function contextOf(overrides: SnapshotOverrides = {}): OfferContext {
  const snapshot = snapshotOf(overrides);
  return { snapshot, verdict: assess(snapshot, NOW_MS), nowMs: NOW_MS };
}

const offersFor = (member: Member, overrides: SnapshotOverrides = {}): Offer[] =>
  memberOffers(member, contextOf({ members: [one, two, member], ...overrides }));

function find(offers: readonly Offer[], word: string): Offer {
  const offer = offers.find((each) => each.label === word);
  if (offer === undefined) throw new Error(`${word} is not offered`);
  return offer;
}

const actionOf = (offer: Offer, values: FormValues = {}): Action | null =>
  toAction(offer, { ...initialValues(offer.fields), ...values });

const wordsOf = (offers: readonly Offer[]): string[] => offers.map(({ label }) => label);
const reasonsOf = (offers: readonly Offer[]): (string | null)[] => [
  ...new Set(offers.map(({ disabledReason }) => disabledReason)),
];

const evacuation = (state: ActionRun['state']): ActionRun => ({
  id: 'a',
  action: { kind: 'evacuate', member: 'node-3', mode: 'migrate' },
  by: 'ana',
  startedAtMs: NOW_MS - 5 * MINUTE,
  endedAtMs: state === 'running' ? null : NOW_MS - 4 * MINUTE,
  state,
  operation: 'own',
  progress: null,
  moving: null,
  instances: null,
  stopped: [],
  message: null,
});

const cliOperation = (verb: 'Evacuating' | 'Restoring', status_code: number): Operation =>
  operation('cli', {
    description: `${verb} cluster member`,
    location: 'node-3',
    status_code,
    createdAtMs: NOW_MS - MINUTE,
  });

const withRunningInstances = { leftRunning: 2 };

describe('member offers', () => {
  it('evacuates an online member and restores an evacuated one', () => {
    expect(actionOf(find(offersFor(online('node-3')), 'Evacuate'))).toEqual({
      kind: 'evacuate',
      member: 'node-3',
      mode: 'auto',
    });
    expect(actionOf(find(offersFor(evacuated('node-3')), 'Restore'), { moveBack: false })).toEqual({
      kind: 'restore',
      member: 'node-3',
      moveBack: false,
    });
  });

  it('cannot evacuate an offline member, and removes it by force', () => {
    const offers = offersFor(offline('node-3', MINUTE));
    expect(find(offers, 'Evacuate').disabledReason).toMatch(/runs on that server/);
    expect(find(offers, 'Remove').disabledReason).toBeNull();
    expect(actionOf(find(offers, 'Remove'))).toMatchObject({ force: true });
  });

  it('disables the actions of a member with a running action, and of no other member', () => {
    const actions = [evacuation('running')];
    expect(reasonsOf(offersFor(online('node-3'), { actions }))).toEqual(['ana is evacuating node-3.']);
    expect(reasonsOf(offersFor(online('node-4'), { actions }))).toEqual([null]);
  });

  it.each([
    ['Evacuating', 'node-3 is being evacuated.'],
    ['Restoring', 'node-3 is being restored.'],
  ] as const)('disables all actions while the status or an operation is %s', (status, reason) => {
    expect(reasonsOf(offersFor({ ...online('node-3'), status }))).toEqual([reason]);
    expect(reasonsOf(offersFor(online('node-3'), { operations: [cliOperation(status, 103)] }))).toEqual([
      reason,
    ]);
  });

  it('cannot remove the only member', () => {
    expect(find(memberOffers(one, contextOf({ members: [one] })), 'Remove').disabledReason).toMatch(
      /only member/,
    );
  });

  it('requires a new name to rename', () => {
    const rename = find(offersFor(online('node-3')), 'Rename');
    expect(actionOf(rename)).toBeNull();
    expect(actionOf(rename, { to: 'node-4' })).toMatchObject({ to: 'node-4' });
  });
});

describe('recovery from a failed evacuation', () => {
  it('retries in the same mode, or moves instances back to an online member', () => {
    const offers = offersFor(online('node-3'), { actions: [evacuation('failed')] });
    expect(actionOf(find(offers, 'Retry evacuation'))).toEqual({
      kind: 'evacuate',
      member: 'node-3',
      mode: 'migrate',
      retry: true,
    });
    expect(actionOf(find(offers, 'Move instances back'))).toEqual({ kind: 'move-back', member: 'node-3' });
  });

  it('restores a member that is Evacuated with running instances', () => {
    const offers = offersFor(evacuated('node-3', MINUTE, withRunningInstances));
    expect(actionOf(find(offers, 'Move instances back'))).toEqual({
      kind: 'restore',
      member: 'node-3',
      moveBack: true,
    });
  });

  it('is offered after an evacuation from the CLI failed', () => {
    const offers = offersFor(online('node-3'), { operations: [cliOperation('Evacuating', 400)] });
    expect(actionOf(find(offers, 'Retry evacuation'))).toMatchObject({ mode: 'auto', retry: true });
  });

  it('is not offered while the evacuation is running', () => {
    const offers = offersFor(evacuated('node-3', MINUTE, withRunningInstances), {
      operations: [cliOperation('Evacuating', 103)],
    });
    expect(wordsOf(offers)).toEqual(['Restore', 'Edit', 'Rename', 'Remove']);
  });

  it('only moves instances back after a failed restore that left the member Online', () => {
    const operations = [cliOperation('Restoring', 400)];
    const offers = offersFor(online('node-3'), { operations });
    expect(actionOf(find(offers, 'Move instances back'))).toEqual({ kind: 'move-back', member: 'node-3' });
    expect(wordsOf(offers)).not.toContain('Retry evacuation');
    expect(wordsOf(offersFor(evacuated('node-3', MINUTE), { operations }))).not.toContain(
      'Move instances back',
    );
  });

  it('is not offered after a later restore succeeded', () => {
    const offers = offersFor(online('node-3'), {
      actions: [evacuation('failed')],
      operations: [cliOperation('Restoring', 200)],
    });
    expect(wordsOf(offers)).toEqual(['Evacuate', 'Edit', 'Rename', 'Remove']);
  });
});

describe('instance offers', () => {
  it('applies each action to the instances whose status allows it', () => {
    const offers = instanceOffers(
      [instance('a', 'node-1'), instance('b', 'node-1', { status: 'Stopped' })],
      contextOf(),
    );
    expect(offers.map(({ label, name }) => `${label} ${name}`)).toEqual([
      'Start b',
      'Stop a',
      'Restart a',
      'Freeze a',
      'Move 2 instances',
    ]);
    expect(actionOf(find(offers, 'Move'))).toBeNull();
    expect(actionOf(find(offers, 'Move'), { to: 'node-2' })).toMatchObject({
      to: 'node-2',
      instances: [
        { project: 'default', name: 'a' },
        { project: 'default', name: 'b' },
      ],
    });
  });

  it('names the project in the title', () => {
    const [shop, plain] = [instance('db', 'node-1', { project: 'shop' }), instance('db', 'node-2')];
    expect(find(instanceOffers([shop], contextOf()), 'Stop').name).toBe('shop/db');
    expect(find(instanceOffers([plain], contextOf(), [shop, plain]), 'Stop').name).toBe('default/db');
  });
});
