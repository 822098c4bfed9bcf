/** Reads why LXC could not start a container. The server's own error has only the exit status of its helper. */

import { abridge } from '#core/domain/text/abridge.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { withoutRejectedValues } from '#core/wire/rejected-values.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { pathOf } from './inspection.ts';

/** The log covers one start, and has a few hundred kilobytes at the level `trace`. */
const MAX_BYTES = 1024 * 1024;
const MAX_CHARS = 200;

/** A line is `lxc NAME TIME LEVEL CATEGORY - FILE:FUNCTION:LINE - MESSAGE`. See `log_append_logfile` in LXC's log.c. */
const FIRST_ERROR = /^lxc \S+ \S+ ERROR +\S+ - \S+ - (.+)/m;

/** LXC quotes settings, variables and mount options after an equals sign, and limits after "to". */
const VALUE = /(=|Failed to set(?:up)? .*? to ).*/;

export function findStartError(log: string): string | null {
  const line = FIRST_ERROR.exec(log)?.[1];
  return line === undefined
    ? null
    : abridge(withoutRejectedValues(line.replace(VALUE, '$1[hidden]')).trim(), MAX_CHARS);
}

/** Returns null if the log has no error or cannot be read. */
export async function fetchStartError(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  instance: InstanceRef,
  options: GetOptions,
): Promise<string | null> {
  const path = pathOf(instance, 'logs/lxc.log');
  const response = await client.get(origin, path, { ...options, maxBytes: MAX_BYTES });
  return response.ok && response.value.status === 200 ? findStartError(response.value.body.toString()) : null;
}
