/** Follows a cluster's stream like the web UI does and stores every view. */

import { setTimeout as sleep } from 'node:timers/promises';
import { applyDelta } from '#core/domain/delta.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import { readEvents, type StreamEvent } from './event-stream.ts';
import { type ViewSample, describeViews } from './timeline.ts';

/** `what` describes the condition in the timeout error. */
export type ViewWaitOptions = { what: string; sinceMs?: number };

const TIMEOUT_MS = 90_000;

export type LiveView = {
  /** All views since `sinceMs`, oldest first, including the one that was current then. */
  since(sinceMs: number): ViewSample[];
  latest(): ViewSample;
  /**
   * Returns the first matching view since `sinceMs` (default: now). On timeout, throws an error with the
   * timeline.
   */
  until(condition: (sample: ViewSample) => boolean, awaited: ViewWaitOptions): Promise<ViewSample>;
  /** Resolves when the proxy ends the stream, or the connection breaks. */
  readonly ended: Promise<void>;
  close(): Promise<void>;
};

/** Opens a cluster's stream and resolves after the first view. */
export async function followCluster(proxyUrl: string, cluster: string): Promise<LiveView> {
  const stopping = new AbortController();
  const samples: ViewSample[] = [];
  const broken: unknown[] = [];
  const follow = async (): Promise<void> => {
    const url = `${proxyUrl}/api/stream?cluster=${encodeURIComponent(cluster)}`;
    for await (const event of readEvents(url, stopping.signal)) {
      const view = nextView(samples.at(-1)?.view, event);
      if (view === null) continue;
      const atMs = Date.now();
      samples.push({ atMs, view, verdict: assess(view.snapshot, atMs) });
    }
  };
  const ended = follow().catch((error: unknown) => {
    if (!stopping.signal.aborted) broken.push(error);
  });

  const latest = (): ViewSample => {
    const sample = samples.at(-1);
    if (sample === undefined) throw new Error(`no view of ${cluster} yet: ${broken.join()}`);
    return sample;
  };
  const indexAt = (sinceMs: number): number => {
    const next = samples.findIndex(({ atMs }) => atMs > sinceMs);
    return Math.max(0, (next < 0 ? samples.length : next) - 1);
  };
  const live: LiveView = {
    since: (sinceMs) => samples.slice(indexAt(sinceMs)),
    latest,
    async until(condition, { what, sinceMs = Date.now() }) {
      const deadlineAtMs = Date.now() + TIMEOUT_MS;
      let next = indexAt(sinceMs);
      for (;;) {
        const found = samples.slice(next).find(condition);
        if (found !== undefined) return found;
        next = samples.length;
        if (Date.now() > deadlineAtMs) {
          const story = describeViews(live.since(sinceMs), sinceMs);
          throw new Error(`timed out waiting for: ${what}\n${story}${broken.join()}`);
        }
        await sleep(20);
      }
    },
    ended,
    async close() {
      stopping.abort();
      await ended;
    },
  };
  await live.until(() => true, { what: 'a first view', sinceMs: 0 });
  return live;
}

/** Applies an event, or returns null if it does not affect the view. An out-of-order delta is a proxy bug. */
function nextView(before: ClusterView | undefined, event: StreamEvent): ClusterView | null {
  if (event.name === 'view') return event.data.view;
  if (event.name !== 'delta') return null;
  const after = before === undefined ? null : applyDelta(before, event.data.delta);
  if (after === null)
    throw new Error(`step from ${event.data.delta.from} does not follow view ${before?.seq}`);
  return after;
}
