import { expect, it } from 'vitest';
import { DAY, MINUTE, NOW_MS, operation } from '#core/domain/testing/snapshots.ts';
import { createOperationSensor } from './operation-sensor.ts';
import { TrackedSensor } from './testing/tracked-sensor.ts';

const task = operation('a', { status_code: 103, updatedAtMs: NOW_MS - DAY, subjects: ['/1.0/instances/db'] });

it('reports a task after 30 observed minutes, until it makes progress', async () => {
  const sensor = new TrackedSensor('operation-stuck', createOperationSensor);
  expect(await sensor.run(30 * MINUTE, { operations: [task] })).toEqual([]);
  const open = await sensor.run(MINUTE, { operations: [task] });
  expect(open).toMatchObject([{ level: 'notice', subject: { kind: 'instance', name: 'db' } }]);
  sensor.restart();
  expect(await sensor.run(MINUTE, { operations: [task] })).toEqual(open);
  expect(await sensor.run(MINUTE, { operations: [{ ...task, updatedAtMs: sensor.nowMs }] })).toEqual([]);
});

it.each([{ class: 'websocket' }, { class: 'token' }, { description: 'Executing command' }])(
  'ignores %o',
  async (fields) => {
    const sensor = new TrackedSensor('operation-stuck', createOperationSensor);
    expect(await sensor.run(31 * MINUTE, { operations: [{ ...task, ...fields }] })).toEqual([]);
  },
);
