import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_OPERATIONS } from '#core/domain/activity/limits.ts';
import { countRunningOperations } from '#core/domain/activity/operation.ts';
import { MINUTE, NOW_MS, SECOND, operation } from '#core/domain/testing/snapshots.ts';
import type { Operation } from '#core/wire/operation.ts';
import { createOperations } from './operations.ts';

const running = (id: string, differs: Partial<Operation> = {}) => operation(id, differs);
const ended = (id: string, status_code = 200): Operation =>
  operation(id, { status_code, status: status_code === 200 ? 'Success' : 'Failure', updatedAtMs: NOW_MS });
const ids = (list: readonly Operation[]): string[] => list.map(({ id }) => id);

describe('operations', () => {
  it('are sorted newest first, followed by tokens, then finished ones', () => {
    const operations = createOperations();
    const token = running('token', { class: 'token', createdAtMs: 3 });
    const list = [
      ended('done'),
      token,
      running('old', { createdAtMs: 1 }),
      running('new', { createdAtMs: 2 }),
    ];
    operations.replace(list, NOW_MS, NOW_MS);
    expect(ids(operations.list(NOW_MS))).toEqual(['new', 'old', 'token', 'done']);
    expect(countRunningOperations(operations.list(NOW_MS))).toBe(2);
  });

  it.each([
    ['assigned to no member by default', [], ''],
    ['assigned to a member named "none"', ['node-1', 'none'], 'none'],
  ])('with the location "none" are %s', (_what, members, location) => {
    const operations = createOperations((name) => members.includes(name));
    operations.update(running('a', { location: 'none' }), NOW_MS);
    expect(operations.list(NOW_MS)).toMatchObject([{ location }]);
  });

  it('reflect their latest event', () => {
    const operations = createOperations();
    operations.update(running('a'), NOW_MS);
    operations.update(running('a', { progress: '50%', updatedAtMs: NOW_MS }), NOW_MS);
    expect(operations.list(NOW_MS)).toMatchObject([{ progress: '50%' }]);
  });

  it('stay finished regardless of event order', async () => {
    const events = [running('a', { status: 'Pending', status_code: 105 }), running('a'), ended('a')];
    await fc.assert(
      fc.property(fc.shuffledSubarray(events, { minLength: 3 }), (order) => {
        const operations = createOperations();
        for (const event of order) operations.update(event, NOW_MS);
        expect(operations.list(NOW_MS)).toMatchObject([{ status: 'Success' }]);
      }),
    );
  });

  it('are dropped when unlisted, unless they began after the list request', () => {
    const operations = createOperations();
    operations.update(running('gone'), NOW_MS);
    operations.update(running('begun'), NOW_MS + 2 * SECOND);
    operations.replace([], NOW_MS + SECOND, NOW_MS + 3 * SECOND);
    expect(ids(operations.list(NOW_MS + 3 * SECOND))).toEqual(['begun']);
  });

  it('are retained for 30 s after success, and longer after failure', () => {
    const operations = createOperations();
    operations.update(ended('well'), NOW_MS);
    operations.update(ended('badly', 400), NOW_MS);
    expect(ids(operations.list(NOW_MS + 29 * SECOND))).toEqual(['badly', 'well']);
    expect(ids(operations.list(NOW_MS + 31 * SECOND))).toEqual(['badly']);
    expect(operations.list(NOW_MS + 6 * MINUTE)).toEqual([]);
  });

  it('do not reappear if the server keeps listing them after they end', () => {
    const operations = createOperations();
    operations.replace([ended('bulk')], NOW_MS, NOW_MS);
    const shownAt = [0, 31, 60, 90].map((seconds) => {
      const nowMs = NOW_MS + seconds * SECOND;
      const shown = ids(operations.list(nowMs));
      operations.replace([ended('bulk')], nowMs, nowMs);
      return shown;
    });
    expect(shownAt).toEqual([['bulk'], [], [], []]);
  });

  it('are hidden if they ended long before they were first listed', () => {
    const operations = createOperations();
    operations.replace([{ ...ended('bulk'), updatedAtMs: NOW_MS - 20 * 60 * MINUTE }], NOW_MS, NOW_MS);
    expect(operations.list(NOW_MS)).toEqual([]);
  });

  it('have future timestamps clamped to the current time', () => {
    const operations = createOperations();
    const ahead = { createdAtMs: NOW_MS + 60 * MINUTE, updatedAtMs: NOW_MS + 61 * MINUTE };
    operations.replace([running('a', ahead)], NOW_MS, NOW_MS);
    operations.replace([{ ...ended('a'), ...ahead }], NOW_MS + SECOND, NOW_MS + SECOND);
    expect(operations.list(NOW_MS + SECOND)).toMatchObject([
      { createdAtMs: NOW_MS, updatedAtMs: NOW_MS + SECOND },
    ]);
  });

  it('exclude image download tokens', () => {
    const operations = createOperations();
    const subjects = ['/1.0/images/0123abcd'];
    operations.replace([running('token', { class: 'token', subjects })], NOW_MS, NOW_MS);
    expect(operations.list(NOW_MS)).toEqual([]);
  });

  it('reuse the list object while unchanged', () => {
    const operations = createOperations();
    operations.replace([running('a')], NOW_MS, NOW_MS);
    const first = operations.list(NOW_MS);
    operations.replace([running('a')], NOW_MS + 1, NOW_MS + 1);
    expect(operations.list(NOW_MS + 1)).toBe(first);
    operations.update(running('b'), NOW_MS + 2);
    expect(operations.list(NOW_MS + 2)).not.toBe(first);
  });

  it('are limited to MAX_OPERATIONS', () => {
    const operations = createOperations();
    for (let index = 0; index < 1000; index += 1) operations.update(running(`op-${index}`), NOW_MS);
    expect(operations.list(NOW_MS)).toHaveLength(MAX_OPERATIONS);
  });
});

it('include the unlisted children of a bulk stop while their parent runs', () => {
  const operations = createOperations();
  const parent = running('parent', { description: 'Updating the state of multiple instances' });
  operations.update(running('child', { description: 'Stopping instance' }), NOW_MS);
  operations.replace([parent], NOW_MS, NOW_MS);
  expect(ids(operations.list(NOW_MS))).toContain('child');
  operations.replace([], NOW_MS, NOW_MS);
  expect(operations.list(NOW_MS)).toEqual([]);
});
