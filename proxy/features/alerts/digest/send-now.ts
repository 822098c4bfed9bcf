import type { AlertChannel } from '#core/config/config.ts';
import type { AlertTestResponse } from '#core/wire/alerts.ts';
import { send } from '../send.ts';
import { type DigestSources, buildDigestMessage } from './message.ts';
import { rangeOfDigest } from './periods.ts';

/** Sends the digest of the last period, without affecting the schedule. */
export async function sendDigestsNow(
  sources: DigestSources,
  channels: readonly AlertChannel[],
  nowMs: number,
): Promise<AlertTestResponse> {
  const results = channels.map(async (channel) => {
    const { name, digest } = channel;
    const range = rangeOfDigest({ period: digest ?? 'weekly', timeZone: sources.timeZone }, nowMs);
    const message = await buildDigestMessage(sources, channel, range, nowMs);
    if (!message.ok) return { name, problem: `the history could not be read: ${message.error.message}` };
    const sent = await send(channel, message.value, new AbortController().signal);
    return { name, problem: sent.ok ? null : sent.error.reason };
  });
  return { channels: await Promise.all(results) };
}
