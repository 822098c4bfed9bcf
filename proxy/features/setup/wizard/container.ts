/** Advice for a setup that runs in Rollcall's container image, whose user types commands on the host. */

import type { ListenAddress } from '#core/config/config.ts';
import { read } from '#core/config/environment.ts';
import { formatListen } from '#core/config/values.ts';
import type { Setup } from './context.ts';

/** `engine` is a command such as `podman` or `docker compose`. */
type Container = { engine: string; name: string };

/** The form of ROLLCALL_COMMAND in the Containerfile and in compose.yaml. */
const EXEC = /^(.*(?:docker|podman).*) exec (?:-\S+ )*(\S+) rollcall$/;

export function findContainer({ env }: Setup): Container | null {
  const [, engine, name] = EXEC.exec(read(env, 'ROLLCALL_COMMAND') ?? '') ?? [];
  return engine === undefined || name === undefined ? null : { engine, name };
}

/** Setup may run in a temporary container with another address, which a plain restart would not pick up. */
export function describeContainerStart(container: Container | null, listen: ListenAddress): string {
  const how = container?.engine.includes('compose')
    ? `${container.engine} up --detach --force-recreate`
    : 'recreate it if that address is new';
  return `Start or restart the container with ROLLCALL_LISTEN=${formatListen(listen)} (${how})`;
}
