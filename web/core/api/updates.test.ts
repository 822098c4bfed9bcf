import { expect, it, vi } from 'vitest';
import { createUpdates } from './updates.ts';

const make = () => {
  const reload = vi.fn<() => void>();
  return { reload, updates: createUpdates(reload, () => 7) };
};

it('reloads immediately when a new build is available', () => {
  const { reload, updates } = make();
  expect(updates.waitingSinceMs()).toBeNull();
  updates.markAvailable();
  expect(reload).toHaveBeenCalledOnce();
});

it('defers the reload during a hold, until the update is applied', () => {
  const { reload, updates } = make();
  updates.hold();
  updates.markAvailable();
  updates.markAvailable();
  expect(reload).not.toHaveBeenCalled();
  expect(updates.waitingSinceMs()).toBe(7);
  updates.apply();
  expect(reload).toHaveBeenCalledOnce();
});

it('reloads when the last hold is released', () => {
  const { reload, updates } = make();
  const [first, second] = [updates.hold(), updates.hold()];
  updates.markAvailable();
  first();
  first();
  expect(reload).not.toHaveBeenCalled();
  second();
  expect(reload).toHaveBeenCalledOnce();
});
