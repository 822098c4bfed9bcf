import { expect, it } from 'vitest';
import { scenarioOf } from './generate.ts';

const seeds = Array.from({ length: 200 }, (_, seed) => seed);

it('derives the same scenario from a seed, as plain JSON', () => {
  expect(JSON.parse(JSON.stringify(scenarioOf(7)))).toStrictEqual(scenarioOf(7));
});

it('covers all cluster sizes, schedule lengths and kinds of step in 200 seeds', () => {
  const scenarios = seeds.map((seed) => scenarioOf(seed));
  expect(new Set(scenarios.map(({ setup }) => setup.members))).toEqual(new Set([1, 2, 3, 4, 5, 6, 7]));
  const schedules = scenarios.map(({ steps }) => steps.filter(({ kind }) => kind !== 'quiet'));
  expect(new Set(schedules.map((steps) => steps.length))).toEqual(new Set([2, 3, 4, 5, 6, 7]));
  expect(new Set(schedules.flat().map(({ kind }) => kind)).size).toBe(38);
});

it('adds one clock step to each schedule in the clock profile', () => {
  const added = seeds.flatMap((seed) => {
    const { steps } = scenarioOf(seed, { profile: 'clock' });
    expect(steps.filter(({ kind }) => !kind.startsWith('clock-'))).toEqual(scenarioOf(seed).steps);
    return steps.map(({ kind }) => kind).filter((kind) => kind.startsWith('clock-'));
  });
  expect([added.length, new Set(added).size]).toEqual([seeds.length, 2]);
});

it('uses only the permitted members and kinds of step', () => {
  const scenarios = seeds.map((seed) =>
    scenarioOf(seed, { setup: { members: 2 }, kinds: ['crash', 'move'] }),
  );
  expect(new Set(scenarios.flatMap(({ steps }) => steps.map(({ kind }) => kind)))).toEqual(
    new Set(['crash', 'move']),
  );
  expect(JSON.stringify(scenarios)).not.toMatch(/node-[3-7]|remote/);
});

it('runs Rollcall on a member or in an instance without changing the schedule', () => {
  const inside = seeds.map((seed) => scenarioOf(seed)).filter(({ setup }) => setup.runsOn !== undefined);
  expect(new Set(inside.map(({ setup }) => setup.runsOn?.includes('/')))).toEqual(new Set([true, false]));
  for (const { seed, steps } of inside) expect(steps).toEqual(scenarioOf(seed, { setup: {} }).steps);
});

it('puts some clusters behind a gateway without changing the rest of the scenario', () => {
  const behind = seeds.map((seed) => scenarioOf(seed)).filter(({ setup }) => setup.gateway !== undefined);
  expect(new Set(behind.map(({ setup }) => setup.gateway))).toEqual(new Set(['port', 'balancer']));
  for (const { seed, setup, steps } of behind)
    expect({ seed, setup: { ...setup, gateway: undefined }, steps }).toEqual(scenarioOf(seed, { setup: {} }));
});
