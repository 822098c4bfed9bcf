/**
 * A circular buffer that stores one number per column and time step. Steps without a value are read as null.
 */

export type TimeSeriesBuffer = {
  /** Sets the value of the step that contains `atMs`. Times older than the buffer are ignored. */
  put(column: string, atMs: number, value: number): void;
  at(column: string, atMs: number): number | null;
  columns(): string[];
  /** Returns the column up to `nowMs`, oldest first. An unknown column contains only gaps. */
  read(column: string, nowMs: number): (number | null)[];
  /** Shifts all values after a clock jump. */
  shift(byMs: number): void;
  /** Returns the start time of the first step that `read` returns. */
  fromMs(nowMs: number): number;
};

export function createTimeSeriesBuffer(stepMs: number, length: number): TimeSeriesBuffer {
  const columns = new Map<string, Float32Array>();
  let newest = Number.NEGATIVE_INFINITY;

  const stepOf = (atMs: number): number => Math.floor(atMs / stepMs);
  const slotOf = (step: number): number => step % length;
  /** Clears the skipped slots, which still contain values from the previous cycle. */
  const advance = (step: number): void => {
    if (step <= newest) return;
    const first = Math.max(newest + 1, step - length + 1);
    for (let passed = first; passed <= step; passed += 1) {
      for (const values of columns.values()) values[slotOf(passed)] = Number.NaN;
    }
    newest = step;
  };
  const valueAt = (values: Float32Array | undefined, step: number): number | null => {
    if (values === undefined || step > newest || step <= newest - length) return null;
    const value = values[slotOf(step)] ?? Number.NaN;
    return Number.isNaN(value) ? null : value;
  };

  return {
    put(column, atMs, value) {
      const step = stepOf(atMs);
      advance(step);
      if (step <= newest - length) return;
      const values = columns.getOrInsertComputed(column, () => new Float32Array(length).fill(Number.NaN));
      values[slotOf(step)] = value;
    },
    at: (column, atMs) => valueAt(columns.get(column), stepOf(atMs)),
    columns: () => [...columns.keys()],
    read(column, nowMs) {
      const values = columns.get(column);
      const last = stepOf(nowMs);
      return Array.from({ length }, (_, index) => valueAt(values, last - length + 1 + index));
    },
    shift(byMs) {
      const steps = Math.round(byMs / stepMs);
      const before = [...columns].map(([column, values]) => [column, values.slice()] as const);
      for (const [column, values] of before) {
        const moved = columns.get(column);
        for (let step = newest - length + 1; step <= newest; step += 1)
          if (moved !== undefined) moved[slotOf(step + steps)] = values[slotOf(step)] ?? Number.NaN;
      }
      newest += steps;
    },
    fromMs: (nowMs) => (stepOf(nowMs) - length + 1) * stepMs,
  };
}
