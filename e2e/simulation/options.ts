/** The command line of `npm run simulate`. */

import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type Result, err, ok } from '#core/util/result.ts';
import { PROFILES, type Profile } from './generate.ts';
import type { BatchLimits } from './regressions.ts';

export const USAGE = `Usage: npm run simulate -- (--seed N | --seeds FROM..TO | --replay FILE) [OPTIONS]

  --profile NAME    main, or clock to add a step of Rollcall's clock (default: main)
  --jobs N          Run N seeds at a time (default: one per core)
  --brief           Print one line per violation, without shrinking
  --invariant NAME  Report only this invariant
  --allow PERCENT   Pass if at most this share of the runs without a gateway fails, and every harmful run
                    is a known failure
  --gateway N       With --allow, the number of runs with a gateway that may fail (default: 0)
  --harmful N       With --allow, the number of runs that may be harmful (default: 0)
  --timeline        Print the whole timeline of every run
  --save DIRECTORY  Save each failing scenario for --replay
  --real SERVER     Run one --seed on a real cluster: lxd, incus-6 or incus-7
`;

const REAL_SERVERS = ['lxd', 'incus-6', 'incus-7'] as const;
const MAX_SEEDS = 100_000;

export type SimulateOptions = {
  seeds: number[];
  replay: string | undefined;
  real: (typeof REAL_SERVERS)[number] | undefined;
  profile: Profile;
  jobs: number;
  brief: boolean;
  /** If undefined, any violation fails. */
  allow: BatchLimits | undefined;
  invariant: string | undefined;
  timeline: boolean;
  save: string | undefined;
};

const TEXT = { type: 'string' } as const;
const SWITCH = { type: 'boolean', default: false } as const;
const FLAGS = {
  seed: TEXT,
  seeds: TEXT,
  replay: TEXT,
  real: TEXT,
  profile: { type: 'string', default: 'main' } as const,
  jobs: TEXT,
  allow: TEXT,
  gateway: TEXT,
  harmful: TEXT,
  invariant: TEXT,
  save: TEXT,
  brief: SWITCH,
  timeline: SWITCH,
};

export const seedRange = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);

export function parseOptions(args: string[]): Result<SimulateOptions, string> {
  let values;
  try {
    ({ values } = parseArgs({ args, options: FLAGS }));
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
  const { seed, replay, brief, invariant, timeline, save } = values;
  if ([seed, values.seeds, replay].filter((each) => each !== undefined).length !== 1)
    return err('Pass exactly one of --seed, --seeds and --replay.');
  const seeds = replay === undefined ? parseSeeds(values.seeds ?? `${seed}..${seed}`) : [];
  if (seeds === null) return err(`"${seed ?? values.seeds}" is not valid. Use --seed 7 or --seeds 1..200.`);
  const jobs = Number(values.jobs ?? availableParallelism());
  if (!Number.isInteger(jobs) || jobs < 1) return err(`--jobs: "${values.jobs}" is not a positive integer.`);
  const allow = parseLimits(values);
  if (!allow.ok) return allow;
  const profile = PROFILES.find((name) => name === values.profile);
  if (profile === undefined)
    return err(`--profile: "${values.profile}" is unknown. Use ${PROFILES.join(' or ')}.`);
  const real = REAL_SERVERS.find((name) => name === values.real);
  if (real !== values.real)
    return err(`--real: "${values.real}" is unknown. Use ${REAL_SERVERS.join(', ')}.`);
  if (real !== undefined && seed === undefined) return err('--real requires --seed.');
  return ok({ seeds, replay, real, profile, jobs, brief, allow: allow.value, invariant, timeline, save });
}

function parseLimits({
  allow,
  gateway,
  harmful,
}: Partial<Record<'allow' | 'gateway' | 'harmful', string>>): Result<BatchLimits | undefined, string> {
  for (const [flag, count] of Object.entries({ gateway, harmful })) {
    if (count === undefined) continue;
    if (allow === undefined) return err(`--${flag} requires --allow.`);
    if (!/^\d+$/.test(count)) return err(`--${flag}: "${count}" is not a number of runs.`);
  }
  if (allow === undefined) return ok(undefined);
  const failedPercent = Number(allow);
  if (!(failedPercent >= 0 && failedPercent <= 100))
    return err(`--allow: "${allow}" is not a number from 0 to 100.`);
  return ok({ failedPercent, failedGatewayRuns: Number(gateway ?? 0), harmfulRuns: Number(harmful ?? 0) });
}

function parseSeeds(range: string): number[] | null {
  const match = /^(\d{1,9})\.\.(\d{1,9})$/.exec(range);
  const [from, to] = [Number(match?.[1]), Number(match?.[2])];
  return from <= to && to - from < MAX_SEEDS ? seedRange(from, to) : null;
}
