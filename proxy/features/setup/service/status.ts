/** Checks that the service is serving. systemd only knows that its process was started. */

import { setTimeout as pause } from 'node:timers/promises';
import { probeHealth } from '#core/cli/health.ts';
import type { ListenAddress } from '#core/config/config.ts';
import { err, ok, type Result } from '#core/util/result.ts';
import { listeningAddresses } from './listening.ts';
import { run } from './run-program.ts';

/** The same as systemd's default. The first start creates the demo's history, which is slow on a busy host. */
const TIMEOUT_MS = 90_000;
const CHECK_INTERVAL_MS = 250;
const LOG_LINES = 15;

/** `log` contains the service's most recent output. */
export type NotServing = { reason: string; log: string };

export type RunningService = { pid: number; listen: ListenAddress; localUrl: string };

/** Waits until a starting service responds. */
export async function waitForService(): Promise<Result<RunningService, NotServing>> {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const unit = await readUnit();
    const fail = async (reason: string) => err({ reason, log: await readLog(unit.get('InvocationID')) });
    if (unit.get('LoadState') === 'not-found') return fail('the service is not installed');
    if (unit.get('ActiveState') === 'inactive') return fail('the service is stopped');
    if (unit.get('ActiveState') === 'failed') return fail('the service failed');
    const pid = Number(unit.get('MainPID'));
    // The process's own sockets are used because unit overrides can change the address, and because another
    // Rollcall may be responding at the configured one.
    for (const address of listeningAddresses(pid)) {
      const url = await probeHealth(address, true);
      if (url.ok) return ok({ pid, listen: address, localUrl: url.value });
    }
    if (performance.now() > deadline) return fail(`the service is not serving after ${TIMEOUT_MS / 1000} s`);
    await pause(CHECK_INTERVAL_MS);
  }
}

async function readUnit(): Promise<Map<string, string>> {
  const properties = '--property=LoadState,ActiveState,MainPID,InvocationID';
  const text = await run('systemctl', 'show', properties, 'rollcall.service');
  return new Map([...text.matchAll(/^(\w+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value]));
}

/** Prefers the output of the latest start. A process that is restarted in a loop may have written none yet. */
async function readLog(invocation = ''): Promise<string> {
  const read = (filter: string): Promise<string> =>
    run('journalctl', '--quiet', '--no-pager', '--output=cat', `--lines=${LOG_LINES}`, filter).catch(
      () => '',
    );
  await run('journalctl', '--sync').catch(() => '');
  const latest = invocation === '' ? '' : await read(`_SYSTEMD_INVOCATION_ID=${invocation}`);
  return latest === '' ? read('--unit=rollcall.service') : latest;
}
