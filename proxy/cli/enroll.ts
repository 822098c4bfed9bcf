import { join, relative, resolve } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as environment from '../config/environment.ts';
import { systemFiles } from '../config/files.ts';
import { DEFAULT_FILE, parseConfig } from '../config/parse-config.ts';
import { accept } from '../features/enroll/accept.ts';
import { enrollActions } from '../features/enroll/enroll-actions.ts';
import { enroll } from '../features/enroll/enroll.ts';
import type { EnrollFailure } from '../features/enroll/failure.ts';
import type { Place } from '../features/enroll/place.ts';
import { renew } from '../features/enroll/renew.ts';
import type { Result } from '../result.ts';
import type { Given } from './command-line.ts';
import {
  type CommandText,
  acceptedWords,
  actionsEnrolledWords,
  enrolledWords,
  renewedWords,
} from './enroll-words.ts';
import { EXIT, type Output, done, refused } from './output.ts';

export type EnrollCommand = {
  given: Given;
  env: environment.Environment;
  cwd: string;
  stdin: Readable;
  place: Place;
  nowMs: number;
  pause(ms: number): Promise<void>;
};

/** Runs `rollcall enroll`, including its `--renew`, `--accept` and `--actions` modes. */
export async function enrollCommand({ given, env, cwd, stdin, ...world }: EnrollCommand): Promise<Output> {
  const inEnvironment = environment.clusterVariablesIn(env);
  if (inEnvironment.length > 0) {
    const what = `${inEnvironment.join(', ')} define a cluster in the environment, which cannot be combined with clusters in a file`;
    return refused(`${what}; unset them`);
  }
  const { name, renew: renewed, accept: accepted, config } = given.values;
  const configPath = resolve(cwd, config ?? DEFAULT_FILE);
  const read = parseConfig({
    env,
    flags: { config: configPath },
    cwd,
    files: systemFiles,
    nowMs: world.nowMs,
  });
  const { dataDir } = read.ok ? read.config : read.remains;
  const token = given.operand === '-' ? await text(stdin) : given.operand;
  const near = (path: string): string => {
    const shown = relative(cwd, path);
    return shown.startsWith('..') ? path : join(shown);
  };
  if (accepted !== undefined) {
    if (renewed !== undefined || token !== null || name === undefined)
      return refused('--accept requires --name NAME and cannot be combined with --renew or a token');
    const outcome = await accept({ ...world, configPath, dataDir, name, fingerprint: accepted });
    return outputOf(outcome, (value) => acceptedWords(value, near));
  }
  if (renewed !== undefined) {
    if (name !== undefined) return refused('--renew already names the cluster; remove --name');
    const outcome = await renew({ ...world, configPath, dataDir, name: renewed, token });
    return outputOf(outcome, (value) => renewedWords(value, near));
  }
  if (given.switches.has('actions')) {
    if (name === undefined) return refused('--actions requires --name NAME to select the cluster');
    const outcome = await enrollActions({ ...world, configPath, dataDir, name, token: token ?? '' });
    return outputOf(outcome, (value) => actionsEnrolledWords(value, near));
  }
  const outcome = await enroll({ ...world, token: token ?? '', configPath, name: name ?? null });
  return outputOf(outcome, (value) => enrolledWords(value, near));
}

function outputOf<T>(outcome: Result<T, EnrollFailure>, tell: (value: T) => CommandText): Output {
  if (outcome.ok) {
    const { stdout, stderr } = tell(outcome.value);
    return done(stdout, stderr);
  }
  const { kind, what, remedy } = outcome.error;
  return refused(`${what}; ${remedy}`, kind === 'settings' ? EXIT.wrongSettings : EXIT.failed);
}
