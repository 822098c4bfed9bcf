/** The series of an instance's usage. The parser, the rates, the API, the store, the columns and the charts follow it. */

export type UsageUnit = 'cores' | 'bytes' | 'bytesPerSecond' | 'count';

/** An idle instance stays below these values, so a chart's axis reaches at least this far. */
export const NOISE_LEVELS: Readonly<Record<UsageUnit, number>> = {
  cores: 0.05,
  bytes: 2 ** 22,
  bytesPerSecond: 2 ** 13,
  count: 10,
};

/** A family of `/1.0/metrics`, without the product's prefix. */
export type MetricSource = {
  metric: string;
  /** Set if it has a line for each device. */
  per?: 'nic' | 'disk';
  /** Only these instances report a meaningful value. `guests` excludes a VM without an agent. */
  only?: 'containers' | 'guests';
};

export type UsageSeries = {
  /** `own-rule` is computed from several families, and `volume` is the size of the root disk. */
  source: MetricSource | 'own-rule' | 'volume';
  /** A `rate` is the increase of a counter per second, and a `gauge` is the value as it was read. */
  kind: 'rate' | 'gauge';
  unit: UsageUnit;
  /** History keeps whole multiples of `resolution` under this name. Neither may ever change. */
  stored: { name: string; resolution: number };
  /** Names the series within its figure. */
  label: string;
  description: string;
};

/** A figure is one column of the instance lists, and one chart or one fact on an instance's page. */
export type UsageFigure = { label: string; isDefaultColumn: boolean; hasChart: boolean };

/** In display order. The keys appear in `?columns=` and `?sort=`, so never rename one. */
export const USAGE_FIGURES = {
  network: { label: 'Network', isDefaultColumn: true, hasChart: true },
  disk: { label: 'Disk I/O', isDefaultColumn: true, hasChart: true },
  size: { label: 'Size', isDefaultColumn: true, hasChart: true },
  swap: { label: 'Swap', isDefaultColumn: false, hasChart: false },
  processes: { label: 'Processes', isDefaultColumn: false, hasChart: true },
} as const satisfies Record<string, UsageFigure>;
export type FigureName = keyof typeof USAGE_FIGURES;

const MEMORY_RESOLUTION = 65_536;
const RATE_RESOLUTION = 64;

/** Every release has these series. They are null if unknown, and have their own columns and charts. */
export const CORE_SERIES = {
  cpuCores: {
    source: 'own-rule',
    kind: 'rate',
    unit: 'cores',
    stored: { name: 'cpu', resolution: 0.001 },
    label: 'CPU',
    description:
      'The mean number of busy cores since the previous reading. Null for the first reading after a start ' +
      "or move, and if the server reports none, as without a VM's agent or on Incus 7 with cgroup v1.",
  },
  memoryBytes: {
    source: 'own-rule',
    kind: 'gauge',
    unit: 'bytes',
    stored: { name: 'memory', resolution: MEMORY_RESOLUTION },
    label: 'Memory',
    description: 'Includes tmpfs and shared memory, but no reclaimable caches. Null if not reported.',
  },
  memoryTotalBytes: {
    source: 'own-rule',
    kind: 'gauge',
    unit: 'bytes',
    stored: { name: 'total', resolution: MEMORY_RESOLUTION },
    label: 'Total memory',
    description: "The instance's memory limit, or the host's memory if it has none.",
  },
} as const satisfies Record<string, UsageSeries>;

/** The keys are fields of the API. A value is omitted if it is unknown. */
export const FIGURE_SERIES = {
  receivedBytesPerSecond: {
    source: { metric: 'network_receive_bytes_total', per: 'nic' },
    kind: 'rate',
    unit: 'bytesPerSecond',
    stored: { name: 'rx', resolution: RATE_RESOLUTION },
    figure: 'network',
    label: 'received',
    description: "What the instance's own NICs received.",
  },
  sentBytesPerSecond: {
    source: { metric: 'network_transmit_bytes_total', per: 'nic' },
    kind: 'rate',
    unit: 'bytesPerSecond',
    stored: { name: 'tx', resolution: RATE_RESOLUTION },
    figure: 'network',
    label: 'sent',
    description: "What the instance's own NICs sent.",
  },
  readBytesPerSecond: {
    source: { metric: 'disk_read_bytes_total', per: 'disk' },
    kind: 'rate',
    unit: 'bytesPerSecond',
    stored: { name: 'read', resolution: RATE_RESOLUTION },
    figure: 'disk',
    label: 'read',
    description: 'What the instance read from block devices.',
  },
  writtenBytesPerSecond: {
    source: { metric: 'disk_written_bytes_total', per: 'disk' },
    kind: 'rate',
    unit: 'bytesPerSecond',
    stored: { name: 'written', resolution: RATE_RESOLUTION },
    figure: 'disk',
    label: 'written',
    description: 'What the instance wrote to block devices.',
  },
  sizeBytes: {
    source: 'volume',
    kind: 'gauge',
    unit: 'bytes',
    stored: { name: 'size', resolution: 65_536 },
    figure: 'size',
    label: 'root disk',
    description: 'What the root disk holds, without custom volumes.',
  },
  swapBytes: {
    // A VM's agent sends the guest's SwapCached under this name.
    source: { metric: 'memory_Swap_bytes', only: 'containers' },
    kind: 'gauge',
    unit: 'bytes',
    stored: { name: 'swap', resolution: MEMORY_RESOLUTION },
    figure: 'swap',
    label: 'swap',
    description: "The container's memory that is swapped out.",
  },
  processes: {
    source: { metric: 'procs_total', only: 'guests' },
    kind: 'gauge',
    unit: 'count',
    stored: { name: 'procs', resolution: 1 },
    figure: 'processes',
    label: 'processes',
    description: 'For a container, this includes threads, as `limits.processes` does.',
  },
} as const satisfies Record<string, UsageSeries & { figure: FigureName }>;
export type FigureSeriesName = keyof typeof FIGURE_SERIES;

export const USAGE_SERIES = { ...CORE_SERIES, ...FIGURE_SERIES };
export type SeriesName = keyof typeof USAGE_SERIES;

/** History also keeps what each size counts. */
export const STORED_SERIES = { ...USAGE_SERIES, sizeMeasure: { stored: { name: 'measure', resolution: 1 } } };
export type StoredSeriesName = keyof typeof STORED_SERIES;

/** The decimal places that history keeps. */
export const digitsOf = (name: SeriesName): number =>
  Math.max(0, Math.ceil(-Math.log10(USAGE_SERIES[name].stored.resolution)));

export type FigureValues = Partial<Record<FigureSeriesName, number>>;

const namesOf = <Name extends string>(table: Record<Name, unknown>): Name[] =>
  Object.keys(table).filter((name): name is Name => name in table);

export const FIGURE_NAMES = namesOf(USAGE_FIGURES);
export const FIGURE_SERIES_NAMES = namesOf(FIGURE_SERIES);
export const SERIES_NAMES = namesOf(USAGE_SERIES);
export const STORED_SERIES_NAMES = namesOf(STORED_SERIES);

export const seriesOfFigure = (figure: FigureName): FigureSeriesName[] =>
  FIGURE_SERIES_NAMES.filter((name) => FIGURE_SERIES[name].figure === figure);

export type BreakdownChart = 'cpu' | 'memory' | FigureName;

/** The charts of a member's Usage tab. Sizes have their own tab. */
export const BREAKDOWN_CHARTS: readonly BreakdownChart[] = [
  'cpu',
  'memory',
  ...FIGURE_NAMES.filter(
    (figure) =>
      USAGE_FIGURES[figure].hasChart &&
      seriesOfFigure(figure).every((name) => FIGURE_SERIES[name].kind === 'rate'),
  ),
];

/** Returns the series that the chart adds up. */
export function seriesOfChart(chart: BreakdownChart): ('cpuCores' | 'memoryBytes' | FigureSeriesName)[] {
  if (chart === 'cpu') return ['cpuCores'];
  return chart === 'memory' ? ['memoryBytes'] : seriesOfFigure(chart);
}

/** Returns an object with the result for each series, and omits those for which it is undefined. */
export function byFigureSeries<Value>(
  valueOf: (name: FigureSeriesName) => Value | undefined,
): Partial<Record<FigureSeriesName, Value>> {
  const values: Partial<Record<FigureSeriesName, Value>> = {};
  for (const name of FIGURE_SERIES_NAMES) {
    const value = valueOf(name);
    if (value !== undefined) values[name] = value;
  }
  return values;
}
