import { createApiClient } from '#core/cli/api-client.ts';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { type ConnectionSources, resolveConnection } from '#core/cli/connection.ts';
import { EXIT, type Output, successOutput, errorOutput } from '#core/cli/output.ts';
import type { Config } from '#core/config/config.ts';
import { AlertTestResponse } from '#core/wire/alerts.ts';
import { testChannels } from '../messages.ts';
import { send } from '../send.ts';

/** Runs `rollcall alerts test`. It sends the messages itself, so the server does not need to be running. */
export async function testAlerts({ alerts }: Config, { operand, values }: CommandArgs): Promise<Output> {
  if ((values.url ?? values['token-file'] ?? values['ca-file']) !== undefined)
    return errorOutput('--url, --token-file and --ca-file apply only to --digest; add it, or remove them');
  const selected = alerts.channels.filter(({ name }) => operand === null || name === operand);
  if (selected.length === 0) {
    const names = alerts.channels.map(({ name }) => name).join(', ');
    return errorOutput(
      names === ''
        ? 'no alert channels are configured; add one under alerts.channels'
        : `unknown channel; available channels: ${names}`,
    );
  }
  return outputOf(await testChannels(selected, send, Date.now()));
}

/** Runs `rollcall alerts test --digest`. Only the running server knows the state of the clusters. */
export async function testDigest(sources: ConnectionSources): Promise<Output> {
  const connection = resolveConnection(sources);
  if (!connection.ok) return errorOutput(connection.error);
  const { operand } = sources.given;
  const query = new URLSearchParams({ digest: 'true', ...(operand !== null && { channel: operand }) });
  const response = await createApiClient(connection.value).post(
    `/alerts/test?${query.toString()}`,
    {},
    AlertTestResponse,
  );
  return response.ok ? outputOf(response.value) : errorOutput(response.error.message, EXIT.failed);
}

function outputOf({ channels }: AlertTestResponse): Output {
  const output = successOutput(
    channels.map(({ name, problem }) => `${name}: ${problem ?? 'sent'}\n`).join(''),
  );
  return channels.some(({ problem }) => problem !== null) ? { ...output, exitCode: EXIT.failed } : output;
}
