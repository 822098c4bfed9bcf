/** Makes the configuration take effect. Rollcall reloads everything but `listen`, `tls` and its environment. */

import { localAddressOf } from '#core/cli/health.ts';
import type { Config } from '#core/config/config.ts';
import { formatListen } from '#core/config/values.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { readServiceEnvironment } from '../service/environment.ts';
import { pendingOptions } from '../service/report.ts';
import { ServiceError, run } from '../service/run-program.ts';
import { waitForService } from '../service/status.ts';
import { remoteUrls } from '../service/urls.ts';
import { describeContainerStart, findContainer } from './container.ts';
import { type Setup, readConfig } from './context.ts';
import { SetupError } from './error.ts';

/** Returns why the service is not serving afterward, or null if it is. */
export async function restartService(): Promise<string | null> {
  try {
    // Clears the start limit, which a failed attempt may have reached. It fails for a unit that is not loaded.
    await run('systemctl', 'reset-failed', 'rollcall').catch(() => '');
    await run('systemctl', 'restart', 'rollcall');
    const service = await waitForService();
    return service.ok ? null : `${service.error.reason}:\n${service.error.log.trimEnd()}`;
  } catch (error) {
    if (!(error instanceof ServiceError)) throw error;
    return error.message;
  }
}

/** Restarts a service that is stopped or uses outdated settings. Returns whether it did. */
export async function ensureServing(setup: Setup): Promise<boolean> {
  const service = await waitForService();
  if (service.ok) {
    const { listen, localUrl } = service.value;
    const running = { listen, usesTls: localUrl.startsWith('https:'), fingerprint: null };
    if ([...pendingOptions(running, readConfig(setup)), ...readServiceEnvironment().pending].length === 0)
      return false;
  }
  const failure = await restartService();
  if (failure !== null) throw new SetupError(failure);
  return true;
}

export function describeNextStep(setup: Setup, config: Config): string {
  const { isService, given } = setup;
  const usesTls = config.tls !== null;
  const local = `${usesTls ? 'https' : 'http'}://${formatListen(localAddressOf(config.listen))} on this host`;
  const [url = local] = remoteUrls({ ...config, usesTls });
  if (isService) return `Open ${url}`;
  const container = findContainer(setup);
  if (container !== null || INVOCATION.supervisor === 'container')
    return `${describeContainerStart(container, config.listen)}, then open ${url}`;
  const option =
    given.values.config === undefined ? '' : ` --config ${shellArg(given.values.config, 'FILE')}`;
  return `Start or restart Rollcall (${INVOCATION.command} start${option}), then open ${url}`;
}
