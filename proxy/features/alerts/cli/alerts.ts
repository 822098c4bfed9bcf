import type { CommandArgs } from '#core/cli/command-line.ts';
import { EXIT, type Output, successOutput, errorOutput } from '#core/cli/output.ts';
import type { Config } from '#core/config/config.ts';
import { testChannels } from '../messages.ts';
import { send } from '../send.ts';

/** Runs `rollcall alerts test`. It sends the messages itself, so the server does not need to be running. */
export async function testAlerts({ alerts }: Config, { operand }: CommandArgs): Promise<Output> {
  const selected = alerts.channels.filter(({ name }) => operand === null || name === operand);
  if (selected.length === 0) {
    const names = alerts.channels.map(({ name }) => name).join(', ');
    return errorOutput(
      names === ''
        ? 'no alert channels are configured; add one under alerts.channels'
        : `unknown channel; available channels: ${names}`,
    );
  }
  const { channels } = await testChannels(selected, send, Date.now());
  const output = successOutput(
    channels.map(({ name, problem }) => `${name}: ${problem ?? 'sent'}\n`).join(''),
  );
  return channels.some(({ problem }) => problem !== null) ? { ...output, exitCode: EXIT.failed } : output;
}
