/** Parses the subset of server-sent events that the proxy uses. */

import { STREAM_EVENTS, type StreamEventName, type StreamEvents } from '#core/wire/api.ts';

export type StreamEvent = {
  [Name in StreamEventName]: { name: Name; data: StreamEvents[Name] };
}[StreamEventName];

/**
 * Yields events until the stream ends. Throws if the connection breaks or a frame does not match its schema.
 */
export async function* readEvents(url: string, signal: AbortSignal): AsyncGenerator<StreamEvent> {
  const response = await fetch(url, { signal });
  if (response.status !== 200 || response.body === null) throw new Error(`${url}: HTTP ${response.status}`);
  let pending = '';
  for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
    const frames = (pending + text).split('\n\n');
    pending = frames.pop() ?? '';
    for (const frame of frames) yield parseFrame(frame);
  }
}

function parseFrame(frame: string): StreamEvent {
  const fields = new Map(frame.split('\n').map((line) => split(line)));
  const data: unknown = JSON.parse(fields.get('data') ?? '');
  switch (fields.get('event')) {
    case 'hello':
      return { name: 'hello', data: STREAM_EVENTS.hello.parse(data) };
    case 'clusters':
      return { name: 'clusters', data: STREAM_EVENTS.clusters.parse(data) };
    case 'view':
      return { name: 'view', data: STREAM_EVENTS.view.parse(data) };
    case 'delta':
      return { name: 'delta', data: STREAM_EVENTS.delta.parse(data) };
    case 'beat':
      return { name: 'beat', data: STREAM_EVENTS.beat.parse(data) };
    default:
      throw new Error(`an event that is not in the contract: ${frame.slice(0, 200)}`);
  }
}

function split(line: string): [string, string] {
  const colon = line.indexOf(': ');
  return [line.slice(0, colon), line.slice(colon + 2)];
}
