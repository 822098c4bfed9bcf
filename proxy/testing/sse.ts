/** Parses server-sent events and, like a browser, ignores an incomplete last frame. */

import { applyDelta } from '../core/domain/delta.ts';
import { STREAM_EVENTS, type StreamEventName, type StreamEvents } from '../core/wire/api.ts';
import type { ClusterView } from '../core/wire/delta.ts';

export type ReceivedSseEvent = {
  [Name in StreamEventName]: { event: Name; id: string | null; data: StreamEvents[Name] };
}[StreamEventName];

/** Throws if a frame does not match its schema. */
export function parseEvents(text: string): ReceivedSseEvent[] {
  return text.split('\n\n').slice(0, -1).map(parseFrame);
}

function parseFrame(frame: string): ReceivedSseEvent {
  const field = (name: string): string | null =>
    frame
      .split('\n')
      .find((line) => line.startsWith(`${name}: `))
      ?.slice(name.length + 2) ?? null;
  const event = field('event');
  const id = field('id');
  const json: unknown = JSON.parse(field('data') ?? '');
  switch (event) {
    case 'hello':
      return { event, id, data: STREAM_EVENTS.hello.parse(json) };
    case 'clusters':
      return { event, id, data: STREAM_EVENTS.clusters.parse(json) };
    case 'view':
      return { event, id, data: STREAM_EVENTS.view.parse(json) };
    case 'delta':
      return { event, id, data: STREAM_EVENTS.delta.parse(json) };
    case 'beat':
      return { event, id, data: STREAM_EVENTS.beat.parse(json) };
    default:
      throw new Error(`no such event: ${event}`);
  }
}

/**
 * Applies the events and returns the resulting view of `key`, or null if there is none. Throws on an
 * out-of-order delta.
 */
export function viewAfter(
  events: readonly ReceivedSseEvent[],
  key: string,
  held: ClusterView | null = null,
): ClusterView | null {
  let view = held;
  for (const { event, data } of events) {
    if (event === 'view' && data.cluster === key) view = data.view;
    if (event !== 'delta' || data.cluster !== key) continue;
    const next = view === null ? null : applyDelta(view, data.delta);
    if (next === null)
      throw new Error(`the step from ${data.delta.from} does not follow ${view?.seq ?? 'nothing'}`);
    view = next;
  }
  return view;
}
