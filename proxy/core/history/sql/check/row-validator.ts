/** Validates the content of rows against the stored schemas, for `history check` and `history import`. */

import * as z from 'zod/mini';
import { withoutRetiredValues } from '#core/history/migration/retired-values.ts';
import { convertedUsageText } from '#core/history/migration/usage-streams.ts';
import { StoredOccurrence } from '#core/history/stored/occurrence.ts';
import { type UnreadableRow, parseJson, readRow } from '#core/history/stored/read.ts';
import { StoredGrant } from '#core/history/stored/token.ts';
import { factSchema, recordSchema } from '#core/history/upkeep/row-schemas.ts';
import { decodeChunk } from '../samples/sample-chunks.ts';
import { TIERS } from '../samples/tiers.ts';
import { USAGE_CHUNKS_MS, isReadableUsage } from '../samples/usage-format.ts';
import type { TableRow } from '../table-pages.ts';
import type { Tables } from '../tables.ts';

/** Returns the problem of a row, or undefined if it has none. */
export type RowValidator = (table: keyof Tables, row: TableRow) => string | undefined;

/** Rows must arrive in the order of `EXPORTED`, because facts and samples refer to earlier rows. */
export function createRowValidator(): RowValidator {
  const entities = new Map<unknown, { kind: string; name: string }>();
  const series = new Map<unknown, string>();

  const factProblem = ({ entity: id, value }: TableRow): string | undefined => {
    const entity = entities.get(id);
    if (entity === undefined) return 'fact refers to an unknown entity';
    if (value === null) return undefined;
    const problem = jsonProblem(
      factSchema(entity.kind, entity.name),
      withoutRetiredValues(entity.kind, value),
    );
    return problem && `${`${entity.kind} ${entity.name}`.trim()}: ${problem}`;
  };
  const samplesProblem = (row: TableRow): string | undefined => {
    const name = series.get(row['series']);
    if (name === undefined) return 'samples refer to an unknown series';
    const problem = chunkProblem(row);
    return problem && `${name}: ${problem}`;
  };

  return (table, row) => {
    if (table === 'entities')
      entities.set(row['id'], { kind: String(row['kind']), name: String(row['name']) });
    if (table === 'series') series.set(row['id'], [row['cluster'], row['member'], row['metric']].join(', '));
    if (table === 'facts') return factProblem(row);
    if (table === 'samples') return samplesProblem(row);
    if (table === 'occurrences') return occurrenceProblem(row);
    if (table === 'records') return recordProblem(String(row['kind']), row['body']);
    if (table === 'displays') return schemaProblem(StoredGrant, row);
    return table === 'due' ? dueProblem(row) : undefined;
  };
}

const COMPILED = new Map<z.ZodMiniType, z.ZodMiniType>();

function schemaProblem(schema: z.ZodMiniType, value: unknown): string | undefined {
  const compiled = COMPILED.get(schema) ?? z.compile(schema);
  COMPILED.set(schema, compiled);
  const unreadable: UnreadableRow[] = [];
  readRow(compiled, { kind: '', name: '', value }, unreadable);
  return unreadable[0]?.problem.replace(/^: /, '');
}

function jsonProblem(schema: z.ZodMiniType | undefined, text: unknown): string | undefined {
  const value = parseJson(String(text));
  return value === undefined ? 'invalid JSON' : schema && schemaProblem(schema, value);
}

const recordProblem = (kind: string, body: unknown): string | undefined =>
  jsonProblem(recordSchema(kind), withoutRetiredValues(kind, body));

function occurrenceProblem({ id, at_ms: atMs, kind, member, body }: TableRow): string | undefined {
  const fields = parseJson(String(body));
  if (typeof fields !== 'object') return 'invalid JSON';
  return schemaProblem(StoredOccurrence, {
    ...fields,
    id,
    atMs,
    kind: kind === 'check' ? 'lifecycle' : kind,
    member,
  });
}

function chunkProblem({ step_ms, from_ms, data }: TableRow): string | undefined {
  if (!(data instanceof Uint8Array)) return 'invalid data';
  if (USAGE_CHUNKS_MS.includes(Number(step_ms)))
    return isReadableUsage(data) || convertedUsageText(data) !== null ? undefined : 'invalid instance usage';
  const tier = TIERS.find(({ stepMs }) => stepMs === step_ms);
  if (tier === undefined) return 'unknown resolution';
  const points = decodeChunk(data, Number(from_ms), tier);
  return points.ok ? undefined : points.error;
}

const dueProblem = ({ step_ms, from_ms }: TableRow): string | undefined =>
  TIERS.some(({ stepMs, chunkMs }) => stepMs === step_ms && Number(from_ms) % chunkMs === 0)
    ? undefined
    : 'invalid rollup range';
