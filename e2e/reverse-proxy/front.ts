/**
 * Runs a reverse proxy as a child process with its configuration from `docs/reverse-proxy`. The system's
 * service is not affected.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fetchServerFingerprint } from '#core/http/tls/testing/handshake.ts';
import { pollFor } from '../clusters/poll-for.ts';
import { findProgram, whyMissing } from '../packages/needs.ts';
import { freePort } from '../proxy-process.ts';
import type { Kind, FrontLayout } from './kinds.ts';

export const DOCS = join(import.meta.dirname, '../../docs/reverse-proxy');

export type Front = {
  readonly httpsPort: number;
  readonly httpPort: number;
  stop(): Promise<void>;
};

export type FrontOptions = {
  /** `host:port` of each Rollcall. */
  upstreams: readonly string[];
  /** PEM. */
  cert: string;
  key: string;
  /** Additional replacements in the documented configuration. Each must match. */
  changes?: readonly (readonly [from: string, to: string])[];
  /** Keeps the documented timeouts for a hung Rollcall, which a busy machine can exceed. */
  detectsHangs?: boolean;
};

/** The reason to skip this reverse proxy, or undefined if it is available. */
export function whyNot({ need }: Kind): string | undefined {
  return whyMissing(need);
}

/** Resolves when the reverse proxy presents its certificate. Throws with its output if it exits. */
export async function startFront(kind: Kind, options: FrontOptions): Promise<Front> {
  const dir = await mkdtemp(join(tmpdir(), `rollcall-${kind.program}-`));
  const [httpsPort, httpPort] = [await freePort(), await freePort()];
  const place: FrontLayout = { dir, httpsPort, httpPort };
  await writeFile(join(dir, 'fullchain.pem'), options.cert);
  await writeFile(join(dir, 'privkey.pem'), options.key);
  await writeFile(join(dir, 'rollcall.pem'), `${options.cert}\n${options.key}`);
  const documented = await readFile(join(DOCS, kind.file), 'utf8');
  const { written, lines } = kind.upstream;
  const config = adapt(documented, [
    ...(options.changes ?? []),
    ...(options.detectsHangs === true ? [] : kind.longTimeouts),
    [written, lines(options.upstreams)],
    ...kind.changes(place),
  ]);
  for (const [name, text] of Object.entries(kind.files(config, place)))
    await writeFile(join(dir, name), text);

  const child = spawn(findProgram(kind.program) ?? kind.program, kind.args(place), {
    env: { PATH: process.env['PATH'], HOME: dir, XDG_CONFIG_HOME: dir, XDG_DATA_HOME: dir },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const orphaned = () => child.kill('SIGKILL');
  process.once('exit', orphaned);
  const said = collect(child);
  const closed = once(child, 'close').then(() => process.off('exit', orphaned));
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    // Some reverse proxies wait for open streams before they exit.
    const killTimer = setTimeout(orphaned, 3000);
    await closed;
    clearTimeout(killTimer);
    await rm(dir, { recursive: true, force: true });
  };
  const servername = 'rollcall.example.org';
  try {
    await pollFor(async () => {
      if ((child.exitCode ?? child.signalCode) !== null) throw new Error('the process exited');
      return fetchServerFingerprint(httpsPort, { servername }).catch(() => undefined);
    }, 'serves nothing');
  } catch (error) {
    await stop();
    throw new Error(`${kind.program} did not start:\n${said()}`, { cause: error });
  }
  return { httpsPort, httpPort, stop };
}

/** Applies the replacements. Throws if one does not match, so that changes to the docs are noticed. */
function adapt(text: string, changes: readonly (readonly [from: string, to: string])[]): string {
  return changes.reduce((changed, [from, to]) => {
    if (!changed.includes(from)) throw new Error(`the configuration has no ${JSON.stringify(from)}`);
    return changed.replaceAll(from, to);
  }, text);
}

function collect(child: ChildProcess): () => string {
  let text = '';
  child.stderr?.setEncoding('utf8').on('data', (more: string) => {
    text += more;
  });
  return () => text;
}
