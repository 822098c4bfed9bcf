/**
 * Up to format 10, a row of instance usage had up to three deflate streams, each with one line per track: the owner
 * with CPU and memory, the peaks, and the other columns by name.
 */

import { promisify } from 'node:util';
import { deflateRaw, inflateRawSync } from 'node:zlib';
import { sql } from 'kysely';
import * as z from 'zod/mini';
import { MAX_INFLATED_BYTES, USAGE_CHUNKS_MS, toDeltas, usageText } from '../sql/samples/usage-format.ts';
import { StoredUsageColumn as Column } from '../stored/usage.ts';
import type { ConversionStep } from './step.ts';

const Track = z.tuple([z.string(), z.string(), z.string(), Column, Column, Column]);
const Peaks = z.tuple([Column, Column]);
const Named = z.record(z.string(), Column);
/** What zlib returns with the `info` option, which Node's types do not describe. */
const Inflated = z.object({ buffer: z.instanceof(Buffer), engine: z.object({ bytesWritten: z.number() }) });
const PAGE_SIZE = 64;

function streamsOf(data: Uint8Array): string[][] {
  const inflated: unknown = inflateRawSync(data, { maxOutputLength: MAX_INFLATED_BYTES, info: true });
  const { buffer, engine } = z.parse(Inflated, inflated);
  const rest = data.subarray(engine.bytesWritten);
  return [buffer.toString('utf8').split('\n'), ...(rest.length === 0 ? [] : streamsOf(rest))];
}

/** Returns the text of the converted row, or null if the row is damaged or already converted. */
export function convertedUsageText(data: Uint8Array): string | null {
  try {
    const [lines = [], peaks = [], named = []] = streamsOf(data);
    return usageText(
      lines.map((line, index) => {
        const [project, name, member, cpu, memory, total] = z.parse(Track, JSON.parse(line));
        const [excesses, minutes] = z.parse(Peaks, JSON.parse(peaks[index] || '[[],[]]'));
        const others = z.parse(Named, JSON.parse(named[index] || '{}'));
        const deltas = {
          cpu,
          memory,
          total,
          ...others,
          peak: toDeltas(excesses),
          peakMinute: toDeltas(minutes),
        };
        return { project, name, member, deltas: new Map(Object.entries(deltas)) };
      }),
    );
  } catch {
    return null;
  }
}

export const usageStreams: ConversionStep = {
  subject: 'instance usage',
  async run({ db, onProgress }) {
    // The sum keeps SQLite from using the index of the step, with which it would sort all rows for each page.
    const usage = db.selectFrom('samples').where(sql<number>`step_ms + 0`, 'in', USAGE_CHUNKS_MS);
    const { count } = await usage.select((eb) => eb.fn.countAll().as('count')).executeTakeFirstOrThrow();
    for (let [lastId, done] = [-1, 0]; ;) {
      const rows = await usage
        .select(['id', 'data'])
        .where('id', '>', lastId)
        .orderBy('id')
        .limit(PAGE_SIZE)
        .execute();
      if (rows.length === 0) return;
      // Compressing takes most of the time, so it runs on other threads.
      const converted = await Promise.all(
        rows.map(async ({ id, data }) => {
          const text = convertedUsageText(data);
          return text === null ? [] : [{ id, data: await promisify(deflateRaw)(text) }];
        }),
      );
      await db.transaction().execute(async (trx) => {
        for (const { id, data } of converted.flat())
          await trx.updateTable('samples').set({ data }).where('id', '=', id).execute();
      });
      lastId = rows.at(-1)?.id ?? lastId;
      done += rows.length;
      onProgress(done / Number(count));
    }
  },
};
