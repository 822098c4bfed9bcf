/** The command line of `npm run simulate`. */

import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type Result, err, ok } from '../../proxy/core/util/result.ts';
import { PROFILES, type Profile } from './generate.ts';

export const USAGE = `Usage: npm run simulate -- (--seed N | --seeds FROM..TO | --replay FILE) [OPTIONS]

  --profile NAME    main, or clock to add a step of Rollcall's clock (default: main)
  --jobs N          Run N seeds at a time (default: one per core)
  --brief           Print one line per violation, without shrinking
  --invariant NAME  Report only this invariant
  --allow PERCENT   Pass if at most this share of the runs fails, and class (a) fits its documented rate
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
  /** The share of runs that may have violations, from 0 to 100. */
  allow: number | undefined;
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
  const allow = values.allow === undefined ? undefined : Number(values.allow);
  if (allow !== undefined && !(allow >= 0 && allow <= 100))
    return err(`--allow: "${values.allow}" is not a number from 0 to 100.`);
  const profile = PROFILES.find((name) => name === values.profile);
  if (profile === undefined)
    return err(`--profile: "${values.profile}" is unknown. Use ${PROFILES.join(' or ')}.`);
  const real = REAL_SERVERS.find((name) => name === values.real);
  if (real !== values.real)
    return err(`--real: "${values.real}" is unknown. Use ${REAL_SERVERS.join(', ')}.`);
  if (real !== undefined && seed === undefined) return err('--real requires --seed.');
  return ok({ seeds, replay, real, profile, jobs, brief, allow, invariant, timeline, save });
}

function parseSeeds(range: string): number[] | null {
  const match = /^(\d{1,9})\.\.(\d{1,9})$/.exec(range);
  const [from, to] = [Number(match?.[1]), Number(match?.[2])];
  return from <= to && to - from < MAX_SEEDS ? seedRange(from, to) : null;
}
