import { expect, it } from 'vitest';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { instanceCharts } from './instance-charts.ts';

const SERIES: InstanceSeries = {
  nowMs: 0,
  fromMs: 0,
  stepMs: 300_000,
  cpuCores: [1],
  memoryBytes: [131],
  memoryMaxBytes: [850],
  totals: {},
  memoryLimitBytes: [1024],
};

it.each<[string, Partial<InstanceSeries>, object]>([
  ['its peak, mean and limit', {}, { peak: 850, mean: 131, 'lowest limit': 1024 }],
  ['one line for single readings', { stepMs: 60_000 }, { used: 131, limit: 1024 }],
  [
    'no line for a missing peak or limit',
    { memoryMaxBytes: [null], memoryLimitBytes: [null] },
    { mean: 131 },
  ],
])('the memory chart of an instance has %s', (_title, differs, expected) => {
  const [, memory] = instanceCharts({ ...SERIES, ...differs }, []).charts;
  expect(Object.fromEntries(memory?.lines.map(({ label, values }) => [label, values[0]]) ?? [])).toEqual(
    expected,
  );
});
