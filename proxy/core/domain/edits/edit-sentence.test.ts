import { describe, expect, it } from 'vitest';
import { NOW_MS, lifecycle } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { Difference, LifecycleEvent } from '#core/wire/event.ts';
import { createParagraphClock } from '../text/local-time.ts';
import { describeRecentEdit } from './edit-sentence.ts';
import type { EditEvidence } from './latest-edit.ts';

const MEMORY: Difference = { key: 'limits.memory', kind: 'changed', before: '8GiB', after: '64MiB' };
const CPU: Difference = { key: 'limits.cpu', kind: 'added', after: '2' };
const DB = { project: 'default', name: 'db', profiles: ['base'], createdAtMs: 1, lastUsedAtMs: 2 };

/** Times are in seconds from the failure. */
const at = (seconds: number): number => NOW_MS + seconds * 1000;
const time = (atMs: number): string => `T${(atMs - NOW_MS) / 1000}`;

const failure = (overrides: Partial<AccountProblem> = {}, name = 'db'): AccountProblem => ({
  key: `instance/${name}`,
  code: 'instance-stopped',
  subject: { kind: 'instance', name, project: 'default', member: 'node-1' },
  params: {},
  severity: 'degraded',
  state: 'present',
  startedAtMs: NOW_MS,
  witnessed: true,
  endedAtMs: null,
  ...overrides,
});

type Overrides = Partial<LifecycleEvent>;
const event = (seconds: number, action: string, overrides: Overrides = {}): LifecycleEvent =>
  lifecycle(0, {
    atMs: at(seconds),
    action,
    source: `/1.0/instances/${overrides.subject ?? 'db'}`,
    subject: 'db',
    ...overrides,
  });
const edit = (seconds: number, by: string, overrides: Overrides = {}): LifecycleEvent =>
  event(seconds, 'instance-updated', { requestorName: by, edit: { differences: [MEMORY] }, ...overrides });

const sentence = (
  events: LifecycleEvent[],
  failures = [failure()],
  { instances = [DB], news }: Partial<EditEvidence> & { news?: Set<string> } = {},
): string => describeRecentEdit(failures, () => ({ events, instances }), { news, time });

it('names the latest edit, its author and its distance from the failure', () => {
  expect(sentence([edit(-3, 'ana'), edit(-60, 'bob')])).toBe(
    'ana changed db 3 s before the problem began: limits.memory 8GiB → 64MiB.',
  );
});

it.each<[string, LifecycleEvent]>([
  ['has no effect', edit(-3, 'bob', { edit: { differences: [] } })],
  ['has no known differences', event(-3, 'instance-updated', { requestorName: 'bob' })],
  ['follows the failure', edit(5, 'bob')],
  ['has no event and follows the failure', edit(60, 'bob', { sinceMs: at(5) })],
  ['is of another instance', edit(-3, 'bob', { subject: 'wiki' })],
  ['is of another project', edit(-3, 'bob', { project: 'shop' })],
])('skips an edit that %s', (_title, other) => {
  expect(sentence([other])).toBe('');
  expect(sentence([other, edit(-60, 'ana')])).toMatch(/^ana /);
});

it.each([
  [undefined, 'at 03:11:07 UTC on 23 Nov 2026,'],
  [at(-60), 'at 03:11:07 UTC on 23 Nov 2026,'],
  [at(-61), 'between 03:11:06 UTC on 23 Nov 2026 and 03:11:07,'],
])('gives a range in a paragraph only for two different seconds (%#)', (sinceMs, when) => {
  const events = [edit(-59.9, 'ana', sinceMs === undefined ? {} : { sinceMs })];
  const text = describeRecentEdit([failure({ witnessed: false })], () => ({ events, instances: [DB] }), {
    time: createParagraphClock('UTC'),
  });
  expect(text).toContain(`ana changed db ${when}`);
});

it('looks back one hour', () => {
  expect(sentence([edit(-HOUR_MS / 1000, 'ana')])).toMatch(/^ana /);
  expect(sentence([edit(-HOUR_MS / 1000 - 1, 'ana')])).toBe('');
});

it('names a restore, which needs no difference', () => {
  expect(sentence([edit(-60, 'bob'), event(-9, 'instance-restored', { requestorName: 'ana' })])).toBe(
    'ana restored db from a snapshot 9 s before the problem began.',
  );
});

it('names all authors of edits that share a reading', () => {
  const shared = edit(-3, 'bob', { edit: { differences: [MEMORY], authors: ['ana', 'bob'] } });
  expect(sentence([shared])).toMatch(/^ana and bob changed db /);
});

it('shows the first differences, and counts the rest', () => {
  const differences: Difference[] = [MEMORY, { key: 'user.password', kind: 'added' }, CPU];
  expect(sentence([edit(-3, 'ana', { edit: { differences, omitted: 4 } })])).toMatch(
    /64MiB, user.password added and 5 more\.$/,
  );
});

it('stays short although names and keys are long', () => {
  const long: Difference = { key: `user.${'x'.repeat(5000)}`, kind: 'added' };
  const text = sentence([edit(-3, 'a'.repeat(5000), { edit: { differences: [long, long, long] } })]);
  expect(text.length).toBeLessThan(320);
});

describe('if a time is not exact', () => {
  const unseen = failure({ witnessed: false, startedAfterMs: at(-60) });

  it('gives an edit without an event its bounds and no author', () => {
    expect(sentence([edit(-10, '', { requestor: null, sinceMs: at(-70) })])).toMatch(
      /^db was changed between T-70 and T-10, before the problem began:/,
    );
  });

  it('claims no distance from a failure that was not observed', () => {
    expect(sentence([edit(-90, 'ana')], [unseen])).toContain('at T-90, before the problem');
  });

  it.each<[string, LifecycleEvent, AccountProblem]>([
    ['within the bounds of the failure', edit(-30, 'ana'), unseen],
    ['before a failure without a lower bound', edit(-30, 'ana'), failure({ witnessed: false })],
    ['whose bounds contain the failure', edit(9, '', { requestor: null, sinceMs: at(-9) }), failure()],
    ['whose event follows the failure at once', edit(1, 'ana'), failure()],
  ])('claims no order for an edit %s', (_title, each, problem) => {
    expect(sentence([each], [problem])).toContain('before or after');
  });
});

describe('an edit through a profile', () => {
  const echo = event(-3, 'instance-updated', {
    requestor: null,
    edit: { differences: [MEMORY], inherited: true },
  });
  const CHANGED =
    'db was changed through a profile 3 s before the problem began: limits.memory 8GiB → 64MiB.';
  const ofProfile = (seconds: number, by: string, overrides: Overrides = {}): LifecycleEvent =>
    event(seconds, 'profile-updated', {
      source: '/1.0/profiles/base',
      subject: 'base',
      requestorName: by,
      ...overrides,
    });

  it("states the instance's differences, and who edited its profile", () => {
    expect(sentence([echo, ofProfile(8, 'ana')])).toBe(`${CHANGED} Profile base was edited by ana at T8.`);
  });

  it('names everyone who edited one of its profiles at that time', () => {
    const events = [echo, ofProfile(-9, 'bob', { subject: 'small' }), ofProfile(8, 'ana')];
    expect(sentence(events, undefined, { instances: [{ ...DB, profiles: ['base', 'small'] }] })).toBe(
      `${CHANGED} Profiles small and base were edited by bob and ana between T-9 and T8.`,
    );
  });

  it.each([-3, 8])('does not name who repaired the profile, if the first event came at %d s', (seconds) => {
    expect(sentence([echo, ofProfile(seconds, 'ben'), ofProfile(12, 'carl')])).toBe(
      `${CHANGED} Profile base was edited by ben at T${seconds}.`,
    );
  });

  it("prefers the profiles of the instance's project, and otherwise names the project", () => {
    const project = 'shop';
    const failures = [failure({ subject: { ...failure().subject, project } })];
    const events = [{ ...echo, project }, ofProfile(-1, 'carl')];
    const evidence = { instances: [{ ...DB, project }] };
    expect(sentence([...events, ofProfile(-3, 'ben', { project })], failures, evidence)).toMatch(
      / Profile base was edited by ben at T-3\.$/,
    );
    expect(sentence(events, failures, evidence)).toContain(
      'Profile base of project default was edited by carl',
    );
  });

  it.each<[string, LifecycleEvent]>([
    ['the instance does not use the profile', ofProfile(8, 'ana', { subject: 'other' })],
    ['the profile is of another project', ofProfile(8, 'ana', { project: 'shop' })],
    ['the profile was edited long before', ofProfile(-600, 'ana')],
  ])('names nobody if %s', (_title, profile) => {
    expect(sentence([echo, profile])).toBe(CHANGED);
  });

  it("is not mentioned next to the instance's own edit", () => {
    expect(sentence([edit(-3, 'bob'), ofProfile(-5, 'ana')])).not.toContain('ana');
  });

  it('is skipped if it did not change this instance', () => {
    expect(sentence([ofProfile(-3, 'ana')])).toBe('');
  });
});

describe('a new instance', () => {
  const life = [event(-60, 'instance-created'), edit(-50, 'setup'), event(-40, 'instance-started')];

  it('has no edit before its first start', () => {
    expect(sentence([edit(-90, 'earlier'), ...life])).toBe('');
  });

  it('has the edits after its first start, although it was started again', () => {
    expect(sentence([...life, edit(-30, 'ana'), event(-20, 'instance-started')])).toMatch(/^ana /);
  });

  it('is recognized without its events', () => {
    const instances = [{ ...DB, createdAtMs: at(-60), lastUsedAtMs: at(-40) }];
    expect(sentence([edit(-90, 'earlier'), edit(-50, 'setup')], undefined, { instances })).toBe('');
    expect(sentence([edit(-30, 'ana')], undefined, { instances })).toMatch(/^ana /);
  });

  it('does not inherit the edits of the instance whose name it took', () => {
    expect(sentence([edit(-90, 'earlier'), event(-60, 'instance-renamed')])).toBe('');
  });
});

it('has one edit for several failures, preferably of the one that is news', () => {
  const events = [edit(-60, 'ana'), edit(-3, 'bob', { subject: 'wiki' })];
  const failures = [failure(), failure({}, 'wiki')];
  expect(sentence(events, failures)).toMatch(/^bob changed wiki [^:]*:[^:]*$/);
  expect(sentence(events, failures, { news: new Set(['instance/db']) })).toMatch(/^ana changed db /);
});

it.each<[Partial<AccountProblem>, boolean]>([
  [{ code: 'instance-restart-loop' }, true],
  [{ code: 'instance-not-restarted', params: { cause: 'outage' }, causedBy: 'member-down/node-1' }, true],
  [{ params: { cause: 'restore', startError: 'Missing source path' } }, true],
  [{ params: { cause: 'healing' } }, false],
  [{ params: { cause: 'evacuate' } }, false],
  [{ params: { needs: 'data', needsKind: 'pool' } }, false],
  [{ code: 'workload-down' }, false],
  [{ state: 'unobserved' }, false],
])('mentions an edit only if the instance itself failed: %j', (overrides, isMentioned) => {
  expect(sentence([edit(-3, 'ana')], [failure(overrides)]) !== '').toBe(isMentioned);
});

it("names a later edit of the instance's network, and none of another network", () => {
  const network = (seconds: number, subject: string, requestorName: string) =>
    event(seconds, 'network-updated', { source: `/1.0/networks/${subject}`, subject, requestorName });
  const instances = [{ ...DB, networks: ['br0'] }];
  const events = [network(-10, 'br0', 'ben'), network(-5, 'br1', 'eve')];
  expect(sentence([edit(-60, 'ana'), ...events], [failure()], { instances })).toBe(
    'ben edited network br0 of db 10 s before the problem began.',
  );
  expect(sentence([edit(-3, 'ana'), ...events], [failure()], { instances })).toMatch(/^ana changed db/);
});
