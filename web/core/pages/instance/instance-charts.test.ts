import { expect, it } from 'vitest';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { hasValues, readingOf } from '#web/core/components/charts/chart-data.ts';
import { instanceCharts } from './instance-charts.ts';

const SERIES: InstanceSeries = {
  nowMs: 0,
  fromMs: 0,
  stepMs: 300_000,
  cpuCores: [1],
  cpuMaxCores: [1],
  cpuLimitCores: [null],
  memoryBytes: [131],
  memoryMaxBytes: [850],
  totals: {},
  measuredMs: {},
  memoryLimitBytes: [1024],
};

it.each<[string, Partial<InstanceSeries>, object]>([
  ['its peak, mean and limit', {}, { peak: 850, mean: 131, limit: 1024 }],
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

it('the CPU chart draws a limit only if there is one', () => {
  const labelsWith = (limit: number | null) =>
    instanceCharts({ ...SERIES, cpuLimitCores: [limit] }, []).charts[0]?.lines.map(({ label }) => label);
  expect([labelsWith(0.5), labelsWith(null)]).toEqual([['mean', 'limit'], ['mean']]);
});

it('a figure has a line and a total for each measured series', () => {
  const series = { ...SERIES, sentBytesPerSecond: [0], totals: { sentBytesPerSecond: 2048 } };
  const charts = instanceCharts(series, []).charts.filter(hasValues);
  expect(charts.map(({ title }) => title)).toEqual(['CPU', 'Memory', 'Network']);
  expect(charts[2]).toMatchObject({ lines: [{ label: 'sent' }], note: 'Total: 2.00\u00a0KiB sent' });
});

it('the axis includes the time in which a stopped instance had only a size', () => {
  const [cpuCores, memoryBytes] = [
    [null, null, 1],
    [null, null, 1],
  ];
  const { timesMs } = instanceCharts({ ...SERIES, cpuCores, memoryBytes, sizeBytes: [5, 5, 5] }, []);
  expect(timesMs[0]).toBe(0);
});

it.each([
  [5, /sent$/],
  [3, /sent; 2\smin not measured$/],
])('a total over %d of 5 minutes says what it lacks', (minutes, note) => {
  const sent = { sentBytesPerSecond: [1], totals: { sentBytesPerSecond: 300 } };
  const series = { ...SERIES, ...sent, nowMs: 300_000, measuredMs: { sentBytesPerSecond: minutes * 60_000 } };
  const span = {
    fromMs: 0,
    toMs: 300_000,
    state: 'observed',
    status: 'Running',
    member: 'a',
    condition: 'up',
  } as const;
  expect(instanceCharts(series, [span]).charts.find(({ figure }) => figure === 'network')?.note).toMatch(
    note,
  );
});

it.each([
  [2, expect.stringContaining('no snapshot')],
  [1, null],
])('the size chart of measure %d says whether it omits shared data', (sizeMeasure, note) => {
  const { charts } = instanceCharts({ ...SERIES, sizeBytes: [5], sizeMeasure }, []);
  expect(charts.find(({ figure }) => figure === 'size')?.note).toEqual(note);
});

it('draws the peaks of CPU and processes that a mean hides', () => {
  const { charts } = instanceCharts({ ...SERIES, cpuMaxCores: [2], processes: [10], processesMax: [59] }, []);
  const peaks = charts.map(({ title, lines }) => [
    title,
    lines.find(({ label }) => label === 'peak')?.values[0],
  ]);
  expect(Object.fromEntries(peaks)).toMatchObject({ CPU: 2, Processes: 59 });
});

it('the legend shows a raised limit at once, and the old one at its step', () => {
  const latestLimits = { cpuCores: 4, memoryBytes: null, processes: null };
  const [cpu] = instanceCharts({ ...SERIES, cpuLimitCores: [0.5], latestLimits }, []).charts;
  expect([null, 0].map((at) => cpu && readingOf(cpu, at).at(-1)?.text)).toEqual(['400%', '50%']);
});
