import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { WebSocket, ping } from 'undici';
import type { Client } from './https.ts';
import { Event } from './shapes/event.ts';

/** An open event socket and the events received so far. */
export type Listener = {
  readonly events: readonly Event[];
  /** The actions of the lifecycle events. */
  actions(): string[];
  /** Resolves when the server has responded. */
  ping(): Promise<void>;
  close(): void;
};

/** Opens `/1.0/events` on a member. Rejects if the upgrade fails. */
export async function listen(client: Client, query: string): Promise<Listener> {
  const url = new URL(`/1.0/events?${query}`, client.endpoint);
  url.protocol = 'wss:';
  const socket = new WebSocket(url, { dispatcher: client.agent });
  const events: Event[] = [];
  socket.addEventListener('message', (message) => {
    events.push(Event.parse(JSON.parse(String(message.data))));
  });
  await Promise.race([
    once(socket, 'open'),
    once(socket, 'close').then(() => {
      throw new Error(`${url.href}: the upgrade was refused`);
    }),
  ]);
  return {
    events,
    actions: () =>
      events.filter((each) => each.type === 'lifecycle').map((each) => String(each.metadata.action)),
    async ping() {
      const pong = Promise.withResolvers<void>();
      // Undici reports pongs only on this channel.
      const onPong = (): void => pong.resolve();
      subscribe('undici:websocket:pong', onPong);
      ping(socket, Buffer.from('ping'));
      await pong.promise;
      unsubscribe('undici:websocket:pong', onPong);
    },
    close: () => socket.close(),
  };
}
