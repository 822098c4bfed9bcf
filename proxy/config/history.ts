import { DEFAULT_RETENTION } from '../history/upkeep/retention.ts';
import type { Retention } from '../history/store.ts';
import type { Settings } from './file-schema.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { formatDuration, parseDuration, parseSize } from './values.ts';
import { DAY_MS } from '../domain/time.ts';

const MIN_RETENTION_MS = 3_600_000;
const MAX_RETENTION_MS = 3650 * DAY_MS;
const MIN_BYTES = 64 * 10 ** 6;
const MAX_BYTES = 16 * 2 ** 40;

/**
 * The metric resolutions, from finest to coarsest. Each must be retained at least as long as the previous
 * one.
 */
const TIERS = [
  { key: 'raw', field: 'rawMs' },
  { key: 'minutes', field: 'minuteMs' },
  { key: 'quarters', field: 'quarterMs' },
] as const;

/** Missing or invalid values fall back to the defaults. */
export function readRetention(history: Section<NonNullable<Settings['history']>>): Retention {
  const keep = history.section('keep');
  const read = (key: 'changes' | (typeof TIERS)[number]['key']) =>
    keep?.read(key, (text) => parseDuration(text, MIN_RETENTION_MS, MAX_RETENTION_MS));
  const retention: Retention = {
    changesMs: read('changes') ?? DEFAULT_RETENTION.changesMs,
    rawMs: read('raw') ?? DEFAULT_RETENTION.rawMs,
    minuteMs: read('minutes') ?? DEFAULT_RETENTION.minuteMs,
    quarterMs: read('quarters') ?? DEFAULT_RETENTION.quarterMs,
    maxBytes:
      history.read('maxSize', (text) => parseSize(text, MIN_BYTES, MAX_BYTES)) ?? DEFAULT_RETENTION.maxBytes,
  };
  for (const [index, tier] of TIERS.entries()) {
    const finer = TIERS[index - 1];
    if (finer === undefined || retention[finer.field] <= retention[tier.field]) continue;
    // Report the error on the key that the user set.
    const isSet = keep?.has(tier.key) === true;
    const [at, other] = isSet ? [tier, finer] : [finer, tier];
    const relation = isSet ? 'shorter' : 'longer';
    const what = `${quote(formatDuration(retention[at.field]))} is ${relation} than ${other.key}, which is ${formatDuration(retention[other.field])}`;
    keep?.problem(what, 'choose values so that raw <= minutes <= quarters', at.key);
  }
  return retention;
}
