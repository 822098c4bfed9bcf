/** What receivers are told, in words. Pure but for the ids. */
import { randomUUID } from 'node:crypto';
import { formatDuration } from '../../domain/duration.ts';
import type { Alert, AlertMessage, AlertsTested } from '../../wire/alerts.ts';
import type { Channel } from '../../config/config.ts';
import type { Send } from './send.ts';

/** Names and words of a cluster may have line ends and what is not seen in them. */
const inOneLine = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu, ' ');

const IS = {
  ok: 'is well',
  degraded: 'is degraded',
  critical: 'is critical',
  unknown: 'is out of sight',
} as const;

/** `name`: of the cluster. `risk`: what may come of it. `publicUrl`: null: there is nowhere to lead to. */
export function messageOf(
  alert: Alert,
  { name, risk, publicUrl }: { name: string; risk: string | null; publicUrl: string | null },
  atMs: number,
): AlertMessage {
  const { id, cluster, level, text, beganAtMs, endedAtMs } = alert;
  const kind = endedAtMs === null ? 'began' : 'ended';
  const lasted = formatDuration((endedAtMs ?? atMs) - beganAtMs);
  const path = `/clusters/${encodeURIComponent(cluster)}?at=${new Date(atMs).toISOString()}`;
  return {
    id: `${id}-${kind}`,
    kind,
    atMs,
    title: inOneLine(endedAtMs === null ? `${name} ${IS[level]}` : `${name}: over after ${lasted}`),
    text: inOneLine(
      endedAtMs === null
        ? [text, risk ?? ''].join(' ').trim()
        : `It is over after ${lasted}. It was: ${text}`,
    ),
    link: publicUrl === null ? null : publicUrl + path,
    alert,
  };
}

/** `sinceMs`: how old the oldest is that it did not take. */
export const stuckMessage = (
  oldest: AlertMessage,
  channel: string,
  reason: string,
  atMs: number,
): AlertMessage => ({
  id: `${oldest.id}-${channel}`,
  kind: 'undelivered',
  atMs,
  title: `Alerts do not reach ${channel}`,
  text: `Nothing has reached it for ${formatDuration(atMs - oldest.atMs)}: ${reason}.`,
  link: null,
  alert: null,
});

/** Tells each that this is a test, and gives what became of that. */
export async function testChannels(
  channels: readonly Channel[],
  send: Send,
  atMs: number,
): Promise<AlertsTested> {
  const text = 'This is a test: alerts of Rollcall arrive here.';
  const message = {
    id: randomUUID(),
    kind: 'test',
    atMs,
    title: 'Test of Rollcall',
    text,
    link: null,
    alert: null,
  } as const;
  const tested = channels.map(async (channel) => {
    const sent = await send(channel, message, new AbortController().signal);
    return { name: channel.name, problem: sent.ok ? null : sent.error.reason };
  });
  return { channels: await Promise.all(tested) };
}
