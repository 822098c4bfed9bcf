/**
 * Compresses a sequence of metric points with delta encoding, so that a slowly changing point takes 5 bytes
 * instead of 40. Each value is a zigzag varint: 7 bits per byte, low bits first, with signed values ordered
 * 0, -1, 1, -2 and so on.
 */

import type { Point } from './points.ts';

const CONTINUATION_BIT = 0x80;

/** The difference of two smaller values is still exact after it has been doubled for its sign. */
const VALUE_LIMIT = 2 ** 51;

/** Whether a stored value can be read again, whichever values are next to it. */
export const isStorable = (value: number): boolean =>
  Number.isInteger(value) && Math.abs(value) < VALUE_LIMIT;

/** `points` must be sorted by time and lie within the chunk. Throws if a value is not a safe integer. */
export function pack(points: readonly Point[], fromMs: number, stepMs: number): Uint8Array {
  const bytes: number[] = [];
  let nextMs = fromMs;
  let [count, min] = [0, 0];
  for (const point of points) {
    pushSigned(bytes, (point.atMs - nextMs) / stepMs);
    pushSigned(bytes, point.count - count);
    pushSigned(bytes, point.min - min);
    pushSigned(bytes, point.max - point.min);
    pushSigned(bytes, point.sum - point.min * point.count);
    nextMs = point.atMs + stepMs;
    ({ count, min } = point);
  }
  return Buffer.from(bytes);
}

export function unpack(data: Uint8Array, fromMs: number, stepMs: number): Point[] {
  const points: Point[] = [];
  visit(data, fromMs, stepMs, (atMs, count, min, sum, max) => {
    points.push({ atMs, count, min, sum, max });
  });
  return points;
}

/** Returns the last point at or before `untilMs`, if any, without allocating the other points. */
export function unpackLast(
  data: Uint8Array,
  fromMs: number,
  stepMs: number,
  untilMs: number,
): Point | undefined {
  const last = { atMs: Number.NaN, count: 0, min: 0, sum: 0, max: 0 };
  visit(data, fromMs, stepMs, (atMs, count, min, sum, max) => {
    if (atMs > untilMs) return;
    last.atMs = atMs;
    last.count = count;
    last.min = min;
    last.sum = sum;
    last.max = max;
  });
  return Number.isNaN(last.atMs) ? undefined : last;
}

type Visitor = (atMs: number, count: number, min: number, sum: number, max: number) => void;

function visit(data: Uint8Array, fromMs: number, stepMs: number, each: Visitor): void {
  const read = readerOf(data);
  let nextMs = fromMs;
  let [count, min] = [0, 0];
  while (!read.atEnd()) {
    const atMs = nextMs + read.next() * stepMs;
    count += read.next();
    min += read.next();
    const max = min + read.next();
    const sum = min * count + read.next();
    each(atMs, count, min, sum, max);
    nextMs = atMs + stepMs;
  }
}

function pushSigned(bytes: number[], value: number): void {
  if (!Number.isSafeInteger(value)) throw new RangeError(`not a safe integer: ${value}`);
  // Uses arithmetic because bitwise operators truncate to 32 bits.
  let rest = value < 0 ? -2 * value - 1 : 2 * value;
  while (rest >= CONTINUATION_BIT) {
    bytes.push((rest % CONTINUATION_BIT) + CONTINUATION_BIT);
    rest = Math.floor(rest / CONTINUATION_BIT);
  }
  bytes.push(rest);
}

function readerOf(data: Uint8Array): { next(): number; atEnd(): boolean } {
  let at = 0;
  const readByte = (): number => {
    const byte = data[at];
    if (byte === undefined) throw new RangeError('the packed sample data is truncated');
    at += 1;
    return byte;
  };
  return {
    next() {
      let byte = readByte();
      // Fast path: most values fit in one or two bytes.
      if (byte < CONTINUATION_BIT) return toSigned(byte);
      let [value, unit] = [byte - CONTINUATION_BIT, CONTINUATION_BIT];
      for (;;) {
        byte = readByte();
        if (byte < CONTINUATION_BIT) return toSigned(value + byte * unit);
        value += (byte - CONTINUATION_BIT) * unit;
        unit *= CONTINUATION_BIT;
      }
    },
    atEnd: () => at >= data.length,
  };
}

const toSigned = (value: number): number => (value % 2 === 1 ? -(value + 1) / 2 : value / 2);
